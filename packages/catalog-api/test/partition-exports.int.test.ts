import { TokenResolver } from '@tribune/acl';
import { NAMESPACE, namespaceEntryName, PARTITION, PEERING, TENANCY } from '@tribune/model';
import { Metrics, silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { inPartition, qualify, tenant } from '@tribune/tenancy';
import { startPublicApi } from './harness/public-api';
import { startGuarded } from './harness/access';
import type { Harness } from './harness/agent-harness';
import { asking, indexOf, jsonOf, textOf, type Ask } from './harness/ask';

const PORTS = { eu: 1, us: 2, asia: 3 };

let harness: Harness;
let api;
let root: Ask;
/** The token of the service `web` in the namespace `a` of the partition `eu`. */
let web: Ask;
let secret: string;

const as =
  (token: string): Ask =>
  (line, body) =>
    asking(harness)(line, body, { 'X-Consul-Token': token });

async function ok(ask: Ask, line: string, body?: object): Promise<any> {
  const answer = await ask(line, body);
  expect(answer.status === 200 || textOf(answer)).toBe(true);
  expect(textOf(answer)).not.toContain('u001f');
  return jsonOf(answer);
}

const portsAt = async (path: string, ask = web) =>
  (await ok(ask, `GET /v1/${path}`)).map(({ Service }) => Service.Port);

const register = (Partition: string, Status = 'passing') =>
  ok(root, `PUT /v1/catalog/register?ns=a&partition=${Partition}`, {
    Node: 'n1',
    Address: '10.0.0.1',
    Service: { Service: 'db', Port: PORTS[Partition], Tags: [Partition] },
    Check: { Name: 'alive', ServiceID: 'db', Status },
  });

const exportFrom = (Partition: string, consumer: string) =>
  ok(root, 'PUT /v1/config', {
    Kind: 'exported-services',
    Name: Partition,
    Partition,
    Services: [{ Name: 'db', Namespace: 'a', Consumers: [{ Partition: consumer }] }],
  });

const setGroup = (DefaultForFailover: boolean) =>
  ok(root, 'PUT /v1/config', {
    Kind: 'sameness-group',
    Name: 'all',
    Partition: 'eu',
    DefaultForFailover,
    IncludeLocal: true,
    Members: [{ Partition: 'asia' }, { Partition: 'us' }],
  });

beforeAll(async () => {
  harness = await startGuarded();
  root = as((await ok(asking(harness), 'PUT /v1/acl/bootstrap')).SecretID);
  const set = (kind: string, name: string) => harness.state.apply({ type: 'entry-set', kind, name, value: '{}' });
  set(TENANCY.kind, TENANCY.name);
  for (const partition of Object.keys(PORTS)) {
    set(PARTITION, partition);
    set(NAMESPACE, namespaceEntryName(tenant(partition, 'a')));
  }
  const token = { Partition: 'eu', Namespace: 'a', ServiceIdentities: [{ ServiceName: 'web' }] };
  secret = (await ok(root, 'PUT /v1/acl/token', token)).SecretID;
  web = as(secret);
  const { state } = harness;
  const access = new TokenResolver(
    state.view,
    { defaultPolicy: 'deny', enableKeyListPolicy: false, datacenter: 'dc1' },
    Date.now,
  );
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: new Metrics() };
  api = await startPublicApi({}, { state, view: state.view, access, ...ports } as never);
});
beforeEach(async () => {
  for (const partition of Object.keys(PORTS)) await register(partition);
  await exportFrom('us', 'eu');
  await exportFrom('asia', 'us');
  await setGroup(true);
});
afterAll(async () => {
  api.close();
  await harness.stop();
});

test('a token reads a service of another partition only while it is exported to its own', async () => {
  expect([await portsAt('health/service/db?partition=us'), await portsAt('health/service/db?partition=asia')]).toEqual([
    [2],
    [],
  ]);
  expect(await ok(web, 'GET /v1/catalog/service/db?partition=us')).toMatchObject([{ ServicePort: 2, Partition: 'us' }]);
  expect(await ok(web, 'GET /v1/catalog/nodes?partition=us')).toEqual([]);
  expect(await portsAt('health/service/db?partition=us&ns=a', as(''))).toEqual([]);
  const index = indexOf(await web('GET /v1/health/service/db?partition=us'));
  const waiting = portsAt(`health/service/db?partition=us&index=${index}`);
  await exportFrom('us', 'asia');
  expect(await waiting).toEqual([]);
});

test('a gRPC watch follows the export', async () => {
  const aborter = new AbortController();
  const catalog = api.catalogFor(() => secret, undefined, { partition: 'us' });
  const events = catalog.watch('db', {}, aborter.signal)[Symbol.asyncIterator]();
  expect((await events.next()).value.items).toHaveLength(1);
  await register('us', 'warning');
  expect((await events.next()).value.upserts).toMatchObject([{ checks: [{ status: 'warning' }] }]);
  await exportFrom('us', 'asia');
  expect((await events.next()).value).toMatchObject({ kind: 'snapshot', items: [] });
  expect((await catalog.instances({ service: 'db' })).value).toEqual([]);
  aborter.abort();
  await events.next();
});

test('health fails over to the first member of a group that exports the service and has instances after filtering', async () => {
  const index = indexOf(await web('GET /v1/health/service/db?sg=all&passing'));
  expect(await portsAt('health/service/db?sameness-group=all&passing')).toEqual([1]);
  expect(await portsAt(`health/service/db?sg=all&filter=${encodeURIComponent('Service.Port != 1')}`)).toEqual([2]);
  expect(await portsAt('health/service/db?sg=all&tag=asia&ns=a&partition=eu', root)).toEqual([]);
  const waiting = portsAt(`health/service/db?sg=all&passing&index=${index}`);
  await register('eu', 'critical');
  expect(await waiting).toEqual([2]);
});

test('gRPC, on which DNS relies, passes over a member without healthy instances', async () => {
  const portsOf = async (query: object) =>
    (await api.catalogFor(() => secret).instances(query)).value.map(({ service }) => service.port);
  const dbIn = (partition: string) => qualify(tenant(partition, 'a'), 'db');
  await register('eu', 'critical');
  expect(await portsOf({ service: dbIn('eu'), samenessGroup: 'all', exportedTo: 'eu' })).toEqual([2]);
  expect(await portsOf({ service: dbIn('eu'), exportedTo: 'eu' })).toEqual([1]);
  expect(await portsOf({ service: dbIn('eu'), exportedTo: 'us' })).toEqual([]);
  await expect(portsOf({ service: dbIn('eu'), samenessGroup: 'none' })).rejects.toMatchObject({ code: 'NOT_FOUND' });
});

test('a group passes over a migrated peer, and does not take its unknown services for none', async () => {
  const value = JSON.stringify({ State: 'ACTIVE' });
  harness.state.apply({ type: 'entry-set', kind: PEERING, name: inPartition('eu', 'migrated'), value });
  const group = { Kind: 'sameness-group', Name: 'all', Partition: 'eu', DefaultForFailover: true };
  await ok(root, 'PUT /v1/config', { ...group, Members: [{ Peer: 'migrated' }, { Partition: 'us' }] });
  const query = { service: qualify(tenant('eu', 'a'), 'db'), samenessGroup: 'all' };
  const overGrpc = () => api.catalogFor(() => secret).instances(query);
  expect([await portsAt('health/service/db?sg=all'), (await overGrpc()).value.length]).toEqual([[2], 1]);
  await exportFrom('us', 'asia');
  expect(textOf(await web('GET /v1/health/service/db?sg=all'))).toContain('has not sent its services');
  await expect(overGrpc()).rejects.toThrow('has not sent its services');
  harness.state.apply({ type: 'entry-delete', kind: PEERING, name: inPartition('eu', 'migrated') });
  expect(await portsAt('health/service/db?sg=all')).toEqual([]);
});

test('a prepared query fails over in its group, which need not be the default', async () => {
  await setGroup(false);
  const Service = { Service: 'db', Partition: 'eu', Namespace: 'a', SamenessGroup: 'all' };
  await ok(root, 'POST /v1/query', { Name: 'db', Service });
  await register('eu', 'critical');
  expect(await ok(web, 'GET /v1/query/db/execute')).toMatchObject({ Failovers: 1, Nodes: [{ Service: { Port: 2 } }] });
  const { SecretID } = await ok(root, 'PUT /v1/acl/token', {});
  await register('eu');
  expect((await as(SecretID)('GET /v1/query/db/execute')).headers['x-consul-results-filtered-by-acls']).toBe('true');
  const both = await root('POST /v1/query', { Name: 'both', Service: { ...Service, Failover: { NearestN: 1 } } });
  expect(textOf(both)).toContain('SamenessGroup cannot be combined');
});

test.each([
  ['sg=none', 'Sameness Group not found'],
  ['sg=all', 'Sameness Group must have DefaultForFailover set to true in order to use this endpoint'],
  ['sg=all&peer=east', 'peer-name and sameness-group are mutually exclusive'],
])('?%s is refused', async (query, text) => {
  await setGroup(false);
  expect(textOf(await web(`GET /v1/health/service/db?${query}`))).toBe(text);
});
