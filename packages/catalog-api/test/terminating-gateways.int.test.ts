import { createAuthorizer, parseRules, UNLIMITED, VisibleTables } from '@tribune/acl';
import { seededRandom, systemClock } from '@tribune/platform';
import { serviceHealth } from '@tribune/state-store';
import { instanceProjection } from '../src/core/watch/projections/instances';
import { Watches } from '../src/core/watch/watches';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, indexOf, jsonOf, textOf, type Ask } from './harness/ask';

let harness: Harness;
let ask: Ask;

const put = async (path: string, body: object): Promise<void> =>
  expect(textOf(await ask(`PUT /v1/${path}`, body)).trim()).toBe('true');
const register = (Node: string, Service: object) => put('catalog/register', { Node, Address: '10.0.0.1', Service });
const gateway = (ID: string) => register('edge', { ID, Service: 'exit', Kind: 'terminating-gateway', Port: 8443 });
const link = (...names: string[]) =>
  put('config', { Kind: 'terminating-gateway', Name: 'exit', Services: names.map((Name) => ({ Name })) });

type Row = { readonly ServiceID?: string; readonly Service?: { readonly ID: string } };
const idsIn = (answer: Awaited<ReturnType<Ask>>) =>
  jsonOf<Row[]>(answer).map((row) => row.ServiceID ?? row.Service!.ID);

beforeEach(async () => {
  harness = await startHarness({ connect: true });
  ask = asking(harness);
  await gateway('exit-1');
});
afterEach(() => harness.stop());

/** Each change, and who accepts mesh traffic for `db` after it. */
const STEPS: readonly (readonly [() => Promise<void>, readonly string[]])[] = [
  [() => link('DB'), ['exit-1']],
  [() => gateway('exit-2'), ['exit-1', 'exit-2']],
  [() => put('catalog/deregister', { Node: 'edge', ServiceID: 'exit-1' }), ['exit-2']],
  [() => link('*'), []],
  [() => register('old', { Service: 'db' }), ['exit-2']],
  [() => register('new', { ID: 'native', Service: 'db', Port: 80, Connect: { Native: true } }), ['native', 'exit-2']],
  [() => put('catalog/deregister', { Node: 'old' }), ['native']],
  [
    () =>
      put('config', { Kind: 'service-defaults', Name: 'db', Destination: { Addresses: ['db.example'], Port: 443 } }),
    ['native', 'exit-2'],
  ],
  [() => link('other'), ['native']],
];

test.each(['health', 'catalog'])('blocking queries of /v1/%s/connect follow the gateways', async (area) => {
  let answer = await ask(`GET /v1/${area}/connect/db`);
  for (const [change, ids] of STEPS) {
    const waiting = ask(`GET /v1/${area}/connect/db?index=${indexOf(answer)}`);
    await change();
    answer = await waiting;
    expect(idsIn(answer)).toEqual(ids);
  }
});

test('a watch, as DNS uses it, follows them', async () => {
  const watches = new Watches({ view: harness.state.view, clock: systemClock, random: seededRandom(1) });
  const { subject } = await watches.rows('db', UNLIMITED, (rules) => instanceProjection('db', true, rules));
  let known = new Set<string>();
  for (const [change, ids] of STEPS) {
    const seen = harness.state.view.revision;
    await change();
    const page = subject.after(seen, 'live');
    if (!page) known = new Set(subject.snapshot().items.map(({ service }) => service.id));
    for (const { upserts, removals } of page?.changes ?? []) {
      for (const { service } of upserts) known.add(service.id);
      for (const { serviceId } of removals) known.delete(serviceId);
    }
    expect(known).toEqual(new Set(ids));
  }
  watches.close();
});

test.each([
  ['node "old"', 1],
  ['node "edge"', 0],
  ['service "exit"', 0],
  ['service "db"', 0],
])('a token that may read all but %s finds %i gateways', async (denied, count) => {
  await link('*');
  await register('old', { Service: 'db' });
  const rules = `node_prefix "" { policy = "read" } service_prefix "" { policy = "read" } ${denied} { policy = "deny" }`;
  const authorizer = createAuthorizer([{ id: 'p', name: 'p', rules: parseRules(rules) }], {
    defaultPolicy: 'deny',
    enableKeyListPolicy: false,
  });
  const visible = new VisibleTables(harness.state.view.tables, authorizer);
  expect(serviceHealth(visible, 'db', { connect: true }).value).toHaveLength(count);
});
