import { startHarness, type Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';
import { guarded, tokensWith } from './harness/guarded-state';

const access = tokensWith({
  management: 'node_prefix "" { policy = "write" } service_prefix "" { policy = "write" }',
  web: 'node_prefix "" { policy = "read" } service "web" { policy = "write" }',
  api: 'node_prefix "" { policy = "read" } service "api" { policy = "write" }',
});

interface Leased {
  readonly ID: string;
  readonly Lease: string;
  readonly TTL: string;
  readonly Address: string;
  readonly Node: string;
}

let harness: Harness;
let ask: Ask;
const as = (token: string, line: string, body?: object) => ask(line, body, { 'X-Consul-Token': token });
const register = async (body: object = {}): Promise<Leased> =>
  jsonOf<Leased>(await as('web', 'PUT /v1/lease/register', { Name: 'web', Port: 80, Address: '10.0.0.7', ...body }));
const renew = (action: string, { ID, Lease }: Leased) => as('web', `PUT /v1/lease/renew/${ID}?lease=${Lease}${action}`);
const instances = async (): Promise<{ Service: { ID: string; Address: string } }[]> =>
  jsonOf(await as('web', 'GET /v1/health/service/web?passing'));

beforeAll(async () => {
  harness = await startHarness({}, (state) => guarded(state, access), access);
  ask = asking(harness);
});
afterAll(() => harness.stop());
afterEach(() => as('management', 'PUT /v1/catalog/deregister', { Node: 'leased' }));

test('an instance without an agent needs only the permission for its service', async () => {
  const leased = await register({ Tags: ['v1'], TTL: '2m' });
  expect(leased).toEqual({
    ...{ ID: expect.stringMatching(/^web-[\da-f]{8}$/), Lease: expect.stringMatching(/^[\da-f-]{36}$/) },
    ...{ TTL: '2m0s', Address: '10.0.0.7', Node: 'leased' },
  });
  expect(await instances()).toMatchObject([
    { Node: { Node: 'leased', Meta: { 'synthetic-node': 'true' } }, Service: { ID: leased.ID, Tags: ['v1'] } },
  ]);
  expect(jsonOf(await renew('', leased))).toEqual({ ...leased, ModifyIndex: expect.any(Number) });
  const [row] = jsonOf<object[]>(await as('web', 'GET /v1/lease/list'));
  expect(row).toMatchObject({ ID: leased.ID, Service: 'web', Address: '10.0.0.7', Port: 80, TTL: '2m0s' });
  expect(JSON.stringify(row)).not.toContain(leased.Lease);
  expect(jsonOf(await as('web', 'GET /v1/lease/list?service=api'))).toEqual([]);
});

test('without an address it has that of the connection, and moves with it', async () => {
  const { ID, Lease, Address } = await register({ ID: 'web-1', Address: undefined });
  expect(Address).toBe('127.0.0.1');
  const { view } = harness.state;
  const { lease, ...row } = view.tables.services.get('leased', 'web-1')!;
  harness.state.apply({
    ...{ type: 'register', node: view.tables.nodes.get('leased')!, skipNodeUpdate: true, checks: [] },
    service: { ...row, address: '10.9.9.9', lease },
  });
  expect(jsonOf(await renew('', { ID, Lease, Address, TTL: '', Node: '' }))).toMatchObject({ Address });
  expect(await instances()).toMatchObject([{ Service: { Address } }]);
});

test('a new process takes an instance over, and the old one learns it', async () => {
  const old = await register({ ID: 'web-1' });
  const next = await register({ ID: 'web-1', Port: 81 });
  expect(next.Lease).not.toBe(old.Lease);
  expect((await renew('', old)).status).toBe(409);
  const update = { Name: 'web', ID: 'web-1', Port: 82, Address: '10.0.0.7' };
  expect((await as('web', 'PUT /v1/lease/register', { ...update, Lease: old.Lease })).status).toBe(409);
  expect((await as('web', `PUT /v1/lease/release/web-1?lease=${old.Lease}`)).status).toBe(409);
  expect(jsonOf(await as('web', 'PUT /v1/lease/register', { ...update, Lease: next.Lease }))).toMatchObject(next);
  expect(await instances()).toMatchObject([{ Service: { Port: 82 } }]);
});

test('a released instance is gone at once, or drained first', async () => {
  const [gone, drained] = [await register(), await register()];
  const release = (leased: Leased, more = '') =>
    as('web', `PUT /v1/lease/release/${leased.ID}?lease=${leased.Lease}${more}`);
  expect(textOf(await release(gone)).trim()).toBe('true');
  expect((await renew('', gone)).status).toBe(404);
  expect(textOf(await release(gone)).trim()).toBe('true');
  expect(textOf(await release(drained, '&drain=1h')).trim()).toBe('true');
  expect(await instances()).toEqual([]);
  expect(jsonOf(await as('web', 'GET /v1/lease/list'))).toMatchObject([
    { ID: drained.ID, TTL: '1h0m0s', Draining: true },
  ]);
});

test('nobody ends the lease of a service that is not theirs, nor takes it over', async () => {
  const { ID, Lease } = await register();
  const answer = await as('api', `PUT /v1/lease/release/${ID}?lease=${Lease}`);
  expect([answer.status, textOf(answer)]).toEqual([403, expect.stringContaining("lacks permission 'service:write'")]);
  expect((await as('api', 'PUT /v1/lease/register', { Name: 'web', ID })).status).toBe(403);
});

test('checks are about the instance itself', async () => {
  const { ID } = await register({
    Checks: [
      { HTTP: '/health', Interval: '10s' },
      { CheckID: 'db', TCP: ':5432', Interval: '1m' },
    ],
  });
  const checks = jsonOf<object[]>(await as('web', 'GET /v1/health/checks/web'));
  expect(checks).toMatchObject([
    { CheckID: `service:${ID}:1`, Status: 'critical', Type: 'http', Definition: { HTTP: '/health', Interval: '10s' } },
    { CheckID: `service:${ID}:db`, Status: 'critical', Type: 'tcp', Definition: { TCP: ':5432' } },
  ]);
});

test.each([
  [{ Name: '' }, 'Missing service name'],
  [{ TTL: '500ms' }, 'Invalid TTL: must be between 1000 (1s)'],
  [{ TTL: 'soon' }, 'Invalid TTL: it must be a duration such as 15s'],
  [{ Port: 70_000 }, 'Invalid Port: 70000 is not between'],
  [{ Kind: 'mesh-gateway' }, 'unknown field "Kind"'],
  [{ Lease: 'x', ID: 'web-1' }, 'Invalid Lease: x is not a UUID'],
  [{ Address: '0.0.0.0' }, 'Invalid service address'],
  [{ Checks: [{ TTL: '10s' }] }, 'Invalid Checks[0]: must be an HTTP, TCP, UDP, GRPC or H2PING check'],
  [{ Checks: [{ HTTP: 'http://10.0.0.8/', Interval: '10s' }] }, 'may only be about the instance itself'],
  [{ Address: '::ffff:7f00:9', Checks: [{ HTTP: '/', Interval: '10s' }] }, 'servers can reach'],
  [{ Address: 'db.test', Checks: [{ HTTP: '/', Interval: '10s' }] }, 'servers can reach'],
  [{ Address: '169.254.169.254', Checks: [{ HTTP: '/', Interval: '10s' }] }, 'servers can reach'],
])('%j is refused', async (fields, sentence) => {
  const body = { Name: 'web', Port: 80, Address: '10.0.0.7', ...fields };
  const answer = await as('management', 'PUT /v1/lease/register', body);
  expect([answer.status, textOf(answer)]).toEqual([400, expect.stringContaining(sentence)]);
});
