import { UNLIMITED } from '@tribune/acl';
import { NAMESPACE, TENANCY } from '@tribune/model';
import { Metrics, silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { connectCatalog, connectKv, connectLeases, GrpcServer, openClient } from '@tribune/protocol';
import { encodeCommand, tenancyOf } from '@tribune/state-store';
import { LocalState, SimClock } from '@tribune/testkit';
import { Metadata } from '@grpc/grpc-js';
import { ClientLimits } from '@tribune/client-limits';
import { inPartition, qualify, tenant } from '@tribune/tenancy';
import { memoryJournal } from '../../test/harness/memory-journal';
import { startPublicApi } from '../../test/harness/public-api';
import { servePublicGrpc } from './serve-public-grpc';

const A = tenant('', 'a');
const EU = tenant('eu', 'a');
const FORGED = qualify(A, 'web');
/** A token is the name of its namespace. */
const access = {
  isEnabled: false,
  resolve: (token: string) => ({ accessor: '', authorizer: UNLIMITED, isCurrent: true, tenant: tenant('', token) }),
};

const instance = (service: string, port: number) => ({
  id: service,
  service,
  kind: '',
  tags: [],
  address: '10.0.0.9',
  port,
  taggedAddresses: null,
  meta: null,
  weights: { passing: 1, warning: 1 },
  enableTagOverride: false,
  proxy: null,
  connectNative: false,
});
const check = { node: '', checkId: '', name: 'alive', status: 'passing', notes: '', output: '', serviceId: 'web' };
const registration = (port: number, service = 'web') => ({
  node: { id: '', node: 'n1', address: '10.0.0.1', datacenter: '', taggedAddresses: null, meta: null },
  service: instance(service, port),
  checks: [{ ...check, serviceId: service, serviceName: '', serviceTags: null, type: '', definition: {} }],
});

let state: LocalState;
let api;
let server: GrpcServer;
let closers: (() => unknown)[];

function connect<T extends { close(): void }>(open: (settings) => T, named?: object, token = '', to = server): T {
  const client = open({ address: `127.0.0.1:${to.port}`, security: 'plain', tenant: named, token: () => token });
  closers.unshift(() => client.close());
  return client;
}

async function enable() {
  await state.propose(encodeCommand({ type: 'entry-set', ...TENANCY, value: '{}' }));
}

function follow(open) {
  const aborter = new AbortController();
  const events = open(aborter.signal)[Symbol.asyncIterator]();
  closers.unshift(() => aborter.abort());
  return async () => (await events.next()).value;
}

beforeEach(async () => {
  state = new LocalState(systemClock);
  const journal = await memoryJournal(state);
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: new Metrics() };
  const clientLimits = new ClientLimits({ clock: new SimClock(), logger: silentLogger });
  clientLimits.follow(state.view);
  api = await startPublicApi({}, { state, journal, view: state.view, access, clientLimits, ...ports });
  server = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  servePublicGrpc(server, api, { nodeName: 'server', callers: 'applications', tenancy: tenancyOf(state.view) });
  await server.start();
  closers = [() => server.stop(), () => api.close(), () => journal.stop(), () => state.stop()];
});
afterEach(async () => {
  for (const close of closers) await close();
});

test('a namespace is refused while tenants are off', async () => {
  await expect(connect(connectKv, A).get('k')).rejects.toMatchObject({ code: 'FAILED_PRECONDITION' });
  await expect(connect(connectKv, tenant()).get('k')).resolves.toMatchObject({ value: undefined });
});

test('keys belong to the namespace of the metadata, or else of the token', async () => {
  await enable();
  const [plain, named, ofToken] = [connect(connectKv), connect(connectKv, A), connect(connectKv, undefined, 'a')];
  const next = follow((signal) => named.watch('', {}, signal));
  expect(await next()).toMatchObject({ items: [] });
  await plain.put({ key: 'k', value: Buffer.from('default') });
  await ofToken.put({ key: 'k', value: Buffer.from('a') });
  expect(await next()).toMatchObject({ upserts: [{ key: 'k', value: Buffer.from('a') }] });
  expect((await plain.list({ prefix: '' })).value).toMatchObject([{ key: 'k', value: Buffer.from('default') }]);
  expect(await plain.txn([{ verb: 'get-tree', key: '' }])).toMatchObject({ results: [{ key: 'k' }] });
  expect(await follow((signal) => plain.watch('', {}, signal))()).toMatchObject({ items: [{ key: 'k' }] });
  expect((await named.listKeys({ prefix: '' })).value).toEqual(['k']);
  expect(await named.txn([{ verb: 'get-tree', key: '' }])).toMatchObject({ results: [{ key: 'k' }] });
  expect(await named.txn([{ verb: 'get', key: 'x' }])).toMatchObject({ errors: [{ what: 'key "x" doesn\'t exist' }] });
  await named.delete({ key: '', prefix: true });
  expect(await next()).toMatchObject({ removals: ['k'] });
  expect((await plain.get('k')).value).toBeDefined();
});

test('a watch cannot resume in a deleted namespace of the same name', async () => {
  await enable();
  const entry = { kind: NAMESPACE, name: 'a' };
  const kv = connect(connectKv, A);
  await state.propose(encodeCommand({ type: 'entry-set', ...entry, value: '{}' }));
  const { revision: fromRevision } = await kv.put({ key: 'first', value: Buffer.from('') });
  await kv.put({ key: 'secret', value: Buffer.from('old') });
  await kv.delete({ key: '', prefix: true });
  const resumed = () => follow((signal) => kv.watch('', { fromRevision }, signal))();
  expect(await resumed()).toMatchObject({ upserts: [{ key: 'secret' }] });
  await state.propose(encodeCommand({ type: 'entry-delete', ...entry }));
  await state.propose(encodeCommand({ type: 'entry-set', ...entry, value: '{}' }));
  expect(await resumed()).toMatchObject({ kind: 'snapshot', items: [] });
});

test('an application gets local names and the fields of the tenant', async () => {
  await enable();
  await connect(connectCatalog, {}).register(registration(1, 'other'));
  await connect(connectCatalog, EU).register(registration(2));
  const stub = connect((settings) => openClient<any>('tribune.catalog.v1.Catalog', settings));
  const metadata = Metadata.fromHttp2Headers({ 'x-consul-namespace': 'A', 'x-consul-partition': 'eu' });
  const call = (method: string, request: object) =>
    new Promise<any>((resolve) => stub[method](request, metadata, (error, response) => resolve(error ?? response)));
  const responses = [
    await call('instances', { service: 'web' }),
    await call('listServices', {}),
    await call('listNodes', {}),
    await call('listNodes', { node: 'N1', pageSize: 1, pageToken: 'ignored' }),
  ];
  expect(JSON.stringify(responses)).not.toContain('u001f');
  expect(responses).toMatchObject([
    {
      instances: [
        { service: { id: 'web', port: 2, ...EU }, checks: [{ node: 'n1', checkId: 'alive', serviceName: 'web' }] },
      ],
    },
    { services: [{ service: 'web' }] },
    { nodes: [{ node: 'n1', partition: 'eu' }] },
    { nodes: [{ node: 'n1', partition: 'eu' }] },
  ]);
});

test('another component gets the same stored names over gRPC as in the process', async () => {
  await enable();
  const [remote, own] = [connect(connectCatalog, undefined, 'other'), api.catalogFor(() => '')];
  const [service, node] = [qualify(EU, 'web'), inPartition('eu', 'n1')];
  const watches = [
    follow((signal) => remote.watch(service, {}, signal)),
    follow((signal) => remote.watchServices({ tenant: EU }, signal)),
    follow((signal) => remote.watchNodes({ tenant: EU }, signal)),
  ];
  const nextOfAll = () => Promise.all(watches.map((next) => next()));
  await nextOfAll();
  await connect(connectCatalog, {}).register(registration(1));
  await connect(connectCatalog, EU).register(registration(2));
  expect(await nextOfAll()).toMatchObject([
    { upserts: [{ service: { service } }] },
    { upserts: [service] },
    { upserts: [{ node }] },
  ]);
  for (const query of [
    { service },
    { service: 'web' },
    { service: '', address: '10.0.0.9', tenant: tenant('eu', '*') },
  ]) {
    const found = await remote.instances(query);
    expect([found.value.length, found]).toEqual([1, await own.instances(query)]);
  }
  for (const query of [{ node }, { node: 'n1' }])
    for (const catalog of [remote, own]) expect((await catalog.listNodes(query)).value).toMatchObject([query]);
  await remote.deregister({ node });
  expect(await nextOfAll()).toMatchObject([
    { removals: [{ node, serviceId: service }] },
    { removals: [service] },
    { removals: [node] },
  ]);
});

test('a lease is renewed and released in its namespace', async () => {
  await enable();
  const leases = connect(connectLeases, A);
  const lease = await leases.register({ service: instance('job', 1), checks: [] });
  expect(await leases.renew(lease)).toMatchObject({ instance: 'job' });
  await expect(connect(connectLeases).renew(lease)).rejects.toMatchObject({ code: 'NOT_FOUND' });
  await leases.release(lease);
  expect(state.view.tables.services.size).toBe(0);
});

test('reads count for the request rate of their own namespace', async () => {
  await enable();
  const value = JSON.stringify({ Quota: { RequestsPerSecond: 2 } });
  await state.propose(encodeCommand({ type: 'entry-set', kind: NAMESPACE, name: 'a', value }));
  const readOften = (token: string) => {
    const kv = connect(connectKv, undefined, token);
    return Promise.all(Array.from({ length: 30 }, () => kv.get('k')));
  };
  await expect(readOften('a')).rejects.toThrow(/rate limit exceeded for namespace "a"/);
  await expect(readOften('b')).resolves.toHaveLength(30);
});

test('forged names and invalid tenants are refused', async () => {
  await enable();
  const [catalog, kv] = [connect(connectCatalog, {}), connect(connectKv)];
  const calls = [
    () => catalog.register(registration(1, FORGED)),
    () => catalog.deregister({ node: 'n1', serviceId: FORGED }),
    () => catalog.instances({ service: FORGED }),
    () => follow((signal) => catalog.watch(FORGED, {}, signal))(),
    () => kv.list({ prefix: FORGED }),
    () => kv.txn([{ verb: 'delete-tree', key: FORGED }]),
    () => connect(connectLeases).register({ service: instance(FORGED, 1), checks: [] }),
    () => connect(connectKv, { namespace: '*' }).list({ prefix: '' }),
    () => connect(connectKv, { partition: 'a_b' }).get('k'),
  ];
  for (const call of calls) await expect(call()).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
});
