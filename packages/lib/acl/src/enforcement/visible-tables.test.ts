import { TENANCY } from '@tribune/model';
import { seededRandom } from '@tribune/platform';
import {
  encodeCommand,
  inTenant,
  kvKeys,
  kvList,
  listServices,
  StagedTables,
  StateMachine,
} from '@tribune/state-store';
import { aNode, aService, harness } from '@tribune/state-store/testing';
import { DEFAULT_TENANT, localName, partitionPrefix, qualify, tenant } from '@tribune/tenancy';
import { authorizerOf } from '../resolution/policy-text';
import { VisibleTables } from './visible-tables';

const machine = new StateMachine();
for (const [node, id] of [
  ['n1', 'web'],
  ['n2', 'web'],
  ['n2', 'db'],
]) {
  const service = aService({ node, id, tags: [node] });
  const command = { type: 'register', node: aNode({ node }), skipNodeUpdate: false, service, checks: [] };
  machine.apply(machine.revision + 1, encodeCommand(command));
}

const ALL = 'node_prefix "" { policy = "read" } service_prefix "" { policy = "read" }';

test.each([
  ['', { db: ['n2'], web: ['n1', 'n2'] }, false],
  ['service "db" { policy = "deny" }', { web: ['n1', 'n2'] }, true],
  ['node "n2" { policy = "deny" }', { web: ['n1'] }, true],
])('the list of services has only the tags of visible instances: %s', (rules, tags, hasHidden) => {
  const policy = { ID: 'p', Name: 'p', Rules: `${ALL} ${rules}` };
  const visible = new VisibleTables(machine.view.tables, authorizerOf([policy], { defaultPolicy: 'deny' }));
  expect([Object.fromEntries(listServices(visible).value), visible.hasHidden]).toEqual([tags, hasHidden]);
});

describe('a long list of keys', () => {
  const store = harness();
  for (const own of [DEFAULT_TENANT, tenant('default', 'team')])
    for (let at = 0; at < 300; at++) store.set(qualify(own, `app/${at}`), '1');
  const APP = qualify(DEFAULT_TENANT, 'app/');

  function list(rules: string, prefix = APP): { rows: number; hasHidden: boolean; questions: number } {
    const authorizer = authorizerOf([{ ID: 'p', Name: 'p', Rules: rules }], {
      defaultPolicy: 'deny',
      hasTenants: true,
    });
    const allows = jest.spyOn(authorizer, 'allows');
    const visible = new VisibleTables(store.machine.view.tables, authorizer);
    const rows = visible.kv.withPrefix(prefix).length;
    return { rows, hasHidden: visible.hasHidden, questions: allows.mock.calls.length };
  }
  const READ = 'key_prefix "" { policy = "read" }';

  test('is not checked key by key if the token may read its whole prefix', () => {
    expect(list(READ)).toEqual({ rows: 300, hasHidden: false, questions: 0 });
  });

  test.each([
    [`${READ} key "app/7" { policy = "deny" }`, APP, 299],
    [`${READ} key_prefix "app/29" { policy = "deny" }`, APP, 289],
    ['key_prefix "app/1" { policy = "read" }', APP, 111],
    [READ, qualify(tenant('default', 'team'), 'app/'), 0],
    [READ, qualify(DEFAULT_TENANT, ''), 300],
    [READ, partitionPrefix('default'), 0],
  ])('lacks the keys that the token may not read: %s, %j', (rules, prefix, rows) => {
    expect(list(rules, prefix).rows).toBe(rows);
  });
});

describe('a list of folders', () => {
  const TENANTS = [DEFAULT_TENANT, tenant('default', 'team'), tenant('eu', 'team')];
  const PARTS = ['a/', 'a/', 'a/', 'b/', 'a', 'b', '/', '\x01', '\uFF5E/', '\u{10FFFF}/'];

  /** Reads the rows one by one, and so cannot skip any. */
  function scanned(tables, prefix: string, separator: string) {
    const { value, ...version } = kvList(tables, prefix);
    const cut = ({ key }): string => {
      const at = key.indexOf(separator, key.length - localName(key).length + localName(prefix).length);
      return at < 0 ? key : key.slice(0, at + separator.length);
    };
    return { ...version, value: [...new Set(value.map(cut))] };
  }

  test.each([1, 2, 3, 4, 5, 6])('is that of a full scan, with its index and its hidden keys: seed %i', (seed) => {
    const random = seededRandom(seed);
    const pick = <T>(all: readonly T[]): T => all[random.integer(all.length)];
    const path = (parts: number): string => Array.from({ length: parts }, () => pick(PARTS)).join('');
    const rule = (): string =>
      `${pick(['key', 'key_prefix'])} "${pick(['', 'a/', 'b/'])}${pick(['', 'a', 'a/', 'b/', 'b/7'])}" { policy = "${pick(['read', 'deny'])}" }`;
    const hasTenants = seed % 2 === 0;
    const tenants = hasTenants ? TENANTS : [DEFAULT_TENANT];
    const store = harness();
    if (hasTenants) store.apply({ type: 'entry-set', ...TENANCY, value: '{}' });
    for (let round = 0; round < 60; round++) {
      const folder = qualify(pick(tenants), path(1 + random.integer(2)));
      if (random.integer(6) === 0) store.kv({ verb: 'delete-tree', key: folder });
      else for (let left = random.integer(40); left > 0; left--) store.set(`${folder}${path(left % 2)}${left}`, '1');
      const [base, other] = [pick(['', 'key_prefix "" { policy = "read" }']), `namespace "team" { ${rule()} }`];
      const policies = [base, rule(), rule(), hasTenants ? other : ''].map((Rules, at) => ({
        ...{ ID: `p${at}`, Name: `p${at}`, Rules, HasBlocks: true },
      }));
      const authorizer = authorizerOf(policies, { defaultPolicy: pick(['allow', 'deny']), hasTenants });
      for (const scope of hasTenants ? [...tenants, tenant('default', '*'), tenant('eu', '*')] : tenants) {
        const [prefix, separator] = [qualify(scope, pick(['', '', 'a'])), pick(['/', '/', 'a', '/a'])];
        const own = inTenant(store.tables, scope);
        const seen = round % 2 === 0 ? own : new StagedTables(own, {});
        expect(kvKeys(seen, prefix, separator)).toEqual(scanned(seen, prefix, separator));
        const [fast, plain] = [new VisibleTables(seen, authorizer), new VisibleTables(seen, authorizer)];
        expect([kvKeys(fast, prefix, separator), fast.hasHidden]).toEqual([
          scanned(plain, prefix, separator),
          plain.hasHidden,
        ]);
      }
    }
  });

  test('skips most keys of the top folders', () => {
    const store = harness();
    for (let at = 0; at < 600; at++) store.set(`${at % 2}/${at}`, '1');
    const rules = [{ ID: 'p', Name: 'p', Rules: 'key_prefix "" { policy = "read" }' }];
    const authorizer = authorizerOf(rules, { defaultPolicy: 'deny' });
    const allows = jest.spyOn(authorizer, 'allows');
    expect(kvKeys(new VisibleTables(store.tables, authorizer), '', '/').value).toEqual(['0/', '1/']);
    expect(allows.mock.calls.length).toBeLessThan(50);
  });
});
