import { NODE, queryOf, TEAMS, withQuery, type Team } from './tenants';

export interface Write {
  readonly method: string;
  readonly path: string;
  readonly body: string;
}

/** The same seed gives the same choices. */
function chooser(seed: number): <T>(values: readonly T[]) => T {
  let state = seed;
  return (values) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return values[Math.floor((state / 2 ** 32) * values.length)]!;
  };
}

/** These are the stored forms of other tenants' names, and beginnings of them. */
const FORGED = [
  '\x1f',
  '\x1fdefault\x1f',
  '\x1fdefault\x1fa\x1f',
  '\x1fdefault\x1fab\x1fweb',
  '\x1feu\x1fa\x1fweb',
  '\x1fdefault\x1fdefault\x1fweb',
];

/**
 * Returns random writes of one team. With `leavesTenant`, some name another tenant, which only access control can refuse. The others
 * must stay in the tenant with any token.
 */
export function randomWrites(seed: number, count: number, own: Team, leavesTenant: boolean): readonly Write[] {
  const pick = chooser(seed);
  const name = (): string => pick(['web', 'web', 'local', '*', 'a/web', pick(FORGED)]);
  const key = (): string => pick(['', '', 'app/', name(), name()]);
  const inPath = (text: string): string => encodeURIComponent(text);
  const session = (): string => pick(TEAMS).ids.session!;
  const tenant = () => pick([own, own, { ...own, namespace: '*' }, leavesTenant ? pick(TEAMS) : own]);
  const members = () => {
    const { partition, namespace } = tenant();
    return pick([{}, { Partition: partition, Namespace: namespace }]);
  };
  const service = () => ({ ID: name(), Service: name(), ...members() });
  const check = () => ({
    Node: NODE,
    CheckID: name(),
    Name: 'up',
    ServiceID: name(),
    Status: 'critical',
    ...members(),
  });
  const keyVerbs = ['set', 'get', 'get-tree', 'delete', 'delete-tree', 'lock', 'unlock'];
  const verb = (): string => pick(['set', 'get', 'delete']);
  const writes: readonly (() => readonly [method: string, path: string, body?: unknown])[] = [
    () => ['PUT', `kv/${inPath(key())}?${pick(['', `acquire=${session()}`, `release=${session()}`])}`, 'changed'],
    () => ['DELETE', `kv/${inPath(key())}?recurse`],
    () => ['PUT', `kv/${inPath(key())}?recurse&${pick(['undo=last', 'restore=1'])}`],
    () => ['PUT', `key-change/${pick(['withdraw', 'release'])}/${inPath(name())}`],
    () => ['PUT', 'txn', [{ KV: { Verb: pick(keyVerbs), Key: key(), Session: session(), ...members() } }]],
    () => ['PUT', 'txn', [{ Service: { Verb: verb(), Node: NODE, Service: service() } }]],
    () => ['PUT', 'txn', [{ Check: { Verb: verb(), Check: check() } }]],
    () => ['PUT', 'txn', [{ Check: { Verb: pick(['get', 'delete']), Check: { ...check(), ServiceID: '' } } }]],
    () => ['PUT', `session/${pick(['destroy', 'renew'])}/${session()}`],
    () => ['PUT', 'session/create', { Node: NODE, Checks: [], ServiceChecks: [{ ID: name() }], ...members() }],
    () => [
      'PUT',
      'catalog/register',
      { Node: NODE, SkipNodeUpdate: true, Service: service(), Check: pick([null, check()]) },
    ],
    () => ['PUT', 'catalog/deregister', { Node: NODE, [pick(['ServiceID', 'CheckID'])]: name(), ...members() }],
    () => ['PUT', `catalog/instance/${NODE}/${inPath(name())}`, { Maintenance: true }],
    () => ['PUT', 'agent/service/register', { ID: name(), Name: name(), ...members() }],
    () => ['PUT', `agent/${pick(['service/deregister', 'check/deregister', 'check/fail'])}/${inPath(name())}`],
    () => ['PUT', 'config', { Kind: 'service-defaults', Name: name(), ...members() }],
    () => ['DELETE', `config/${pick(['service-defaults', 'service-intentions'])}/${inPath(name())}`],
    () => [
      'PUT',
      `connect/intentions/exact?source=web&destination=${pick(['web', '*', inPath(pick(FORGED))])}`,
      { Action: 'deny' },
    ],
  ];
  return Array.from({ length: count }, () => {
    const [method, path, body = ''] = pick(writes)();
    return {
      method,
      path: withQuery(`/v1/${path}`, queryOf(tenant())),
      body: typeof body === 'string' ? body : JSON.stringify(body),
    };
  });
}
