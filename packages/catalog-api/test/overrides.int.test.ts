import { LEVEL } from '@tribune/model';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, indexOf, jsonOf, textOf, type Ask } from './harness/ask';
import { guarded, tokensWith } from './harness/guarded-state';

const access = tokensWith({
  management: 'node_prefix "" { policy = "write" } service_prefix "" { policy = "write" }',
  web: 'node_prefix "" { policy = "read" } service "web" { policy = "write" }',
});

let harness: Harness;
let ask: Ask;
const as = (token: string, line: string, body?: object) => ask(line, body, { 'X-Consul-Token': token });

beforeAll(async () => {
  harness = await startHarness({}, (state) => guarded(state, access), access);
  ask = asking(harness);
  harness.state.apply({ type: 'cluster-level', level: LEVEL });
  for (const name of ['web', 'db']) {
    const Service = { ID: `${name}/1`, Service: name, Port: 80, Weights: { Passing: 4, Warning: 2 } };
    await as('management', 'PUT /v1/catalog/register', { Node: 'ext', Address: '10.0.0.1', Service });
  }
});
afterAll(() => harness.stop());

const healthyWeights = async (): Promise<number[]> => {
  const rows = jsonOf<{ Service: { Weights: { Passing: number } } }[]>(
    await as('web', 'GET /v1/health/service/web?passing'),
  );
  return rows.map(({ Service }) => Service.Weights.Passing);
};

test('an instance without an agent is drained and weighed, and returns to what was registered', async () => {
  expect((await as('web', 'PUT /v1/catalog/instance/ext/web/1', { Weight: 9 })).status).toBe(200);
  expect(await healthyWeights()).toEqual([9]);
  await as('web', 'PUT /v1/catalog/instance/ext/web/1', { Drain: true, DrainUntil: '30m', Reason: 'disk' });
  expect(await healthyWeights()).toEqual([]);
  const [shown] = jsonOf<object[]>(await as('web', 'GET /v1/catalog/overrides/ext'));
  expect(shown).toEqual({
    ...{ ServiceID: 'web/1', Maintenance: null, Drain: true, DrainUntil: expect.stringMatching(/^20.*Z$/) },
    ...{ Weight: 9, Reason: 'disk', Removed: false, ModifyIndex: expect.any(Number) },
  });
  expect(textOf(await as('web', 'DELETE /v1/catalog/instance/ext/web/1')).trim()).toBe('true');
  expect(await healthyWeights()).toEqual([4]);
});

test.each(['instance/ext/web/1', 'node/ext'])('with cas, %s is changed only as it was read', async (path) => {
  const write = async (method, cas, body?) => {
    const { status, headers } = await as('management', `${method} /v1/catalog/${path}?cas=${cas}`, body);
    return status === 200 || `${status} ${headers['x-tribune-error']}`;
  };
  expect(await write('PUT', 0, { Weight: 9 })).toBe(true);
  expect(await write('PUT', 0, { Weight: 5 })).toBe('409 changed');
  const [{ ModifyIndex }] = jsonOf(await as('web', 'GET /v1/catalog/overrides/ext'));
  expect(await write('DELETE', ModifyIndex - 1)).toBe('409 changed');
  expect(await healthyWeights()).toEqual([9]);
  expect(await write('DELETE', ModifyIndex)).toBe(true);
  expect(await healthyWeights()).toEqual([4]);
});

test('blocking queries see it at once', async () => {
  const index = indexOf(await as('web', 'GET /v1/health/service/web'));
  const waiting = as('web', `GET /v1/health/service/web?index=${index}&wait=60s`);
  await as('web', 'PUT /v1/catalog/instance/ext/web/1', { Maintenance: true });
  expect(textOf(await waiting)).toContain('_service_maintenance:web/1');
  await as('web', 'PUT /v1/catalog/instance/ext/web/1', { Maintenance: null });
});

test('the explanation of an answer names the drain', async () => {
  await as('web', 'PUT /v1/catalog/instance/ext/web/1', { Drain: true, Reason: 'disk' });
  const { Instances } = jsonOf<{ Instances: object[] }>(await as('web', 'GET /v1/health/service/web?explain'));
  const reason = { Kind: 'drain', CheckID: '_service_drain:web/1', Text: 'The instance is drained: disk' };
  expect(Instances).toMatchObject([{ Included: { HTTPPassing: false }, Reasons: [reason, { Kind: 'off' }] }]);
  const services = jsonOf<{ Name: string }[]>(await as('web', 'GET /v1/internal/ui/services?health'));
  expect(services.find(({ Name }) => Name === 'web')).toMatchObject({
    Instances: { Maintenance: 1, Critical: 0 },
    Reason: { Output: 'disk' },
  });
  await as('web', 'DELETE /v1/catalog/instance/ext/web/1');
});

test.each([
  ['PUT /v1/catalog/instance/ext/db/1', 'lacks permission \'service:write\' on "db"'],
  ['PUT /v1/catalog/node/ext', 'lacks permission \'node:write\' on "ext"'],
  ['DELETE /v1/catalog/node/ext', 'lacks permission \'node:write\' on "ext"'],
])('%s needs a permission', async (line, refusal) => {
  const answer = await as('web', line, { Drain: true });
  expect([answer.status, textOf(answer)]).toEqual([403, expect.stringContaining(refusal)]);
});

test.each([
  ['instance/ext/web/1', {}, 400, 'Nothing to set'],
  ['instance/ext/web/1', { Weight: 0 }, 400, 'Invalid Weight'],
  ['instance/ext/web/1', { Drain: true, DrainUntil: 'soon' }, 400, 'Invalid DrainUntil'],
  ['instance/ext/web/1', { DrainUntil: '5m' }, 400, 'Invalid DrainUntil'],
  ['instance/ext/web/1', { Drian: true }, 400, 'unknown field "Drian"'],
  ['instance/ext/web/1', { Reason: 'x'.repeat(2_000) }, 400, 'Invalid Reason'],
  ['instance/ext', { Drain: true }, 400, 'Missing node name or service ID'],
  ['instance/ext/none', { Drain: true }, 404, 'Unknown service ID "none" on node "ext"'],
  ['node/none', { Drain: true }, 404, 'Unknown node "none"'],
])('%s with %j is refused', async (path, body, status, text) => {
  const answer = await as('management', `PUT /v1/catalog/${path}`, body);
  expect([answer.status, textOf(answer)]).toEqual([status, expect.stringContaining(text)]);
});

test.each([
  ['/v1/txn', true],
  ['/v1/txn?lasting', false],
])('%s removes an instance as it was read, like /v1/catalog/deregister', async (path, keepsDrain) => {
  const Node = `agent-${keepsDrain}`;
  const Check = { CheckID: 'serfHealth', Name: 'gossip', Status: 'passing' };
  await as('management', 'PUT /v1/catalog/register', { Node, Address: '10.0.0.2', Service: { Service: 'web' }, Check });
  await as('web', `PUT /v1/catalog/instance/${Node}/web`, { Drain: true });
  const [{ ModifyIndex }] = jsonOf(await as('web', `GET /v1/catalog/node-services/${Node}`)).Services;
  const remove = (index: number) =>
    as('web', `PUT ${path}`, [
      { Service: { Verb: 'delete-cas', Node, Service: { Service: 'web', ModifyIndex: index } } },
    ]);
  expect((await remove(ModifyIndex - 1)).headers['x-tribune-error']).toBe('changed');
  expect((await remove(ModifyIndex)).status).toBe(200);
  expect(jsonOf(await as('management', `GET /v1/catalog/overrides/${Node}`))).toMatchObject([
    { Removed: true, Drain: keepsDrain },
  ]);
});

test("a lasting deletion does not change the override of another service's absent instance", async () => {
  const [Node, Check] = ['agent-db', { CheckID: 'serfHealth', Name: 'gossip', Status: 'passing' }];
  await as('management', 'PUT /v1/catalog/register', { Node, Address: '10.0.0.3', Service: { Service: 'db' }, Check });
  await as('management', 'PUT /v1/catalog/deregister', { Node, ServiceID: 'db' });
  const remove = async (token: string, path: string) =>
    (await as(token, `PUT ${path}`, [{ Service: { Verb: 'delete', Node, Service: { ID: 'db', Service: 'web' } } }]))
      .status;
  expect(await remove('web', '/v1/txn')).toBe(200);
  expect(await remove('web', '/v1/txn?lasting')).toBe(409);
  expect(await remove('management', '/v1/txn?lasting')).toBe(200);
});
