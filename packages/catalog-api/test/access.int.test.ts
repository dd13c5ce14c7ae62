import type { OpenApiDocument } from '../src/http/areas/openapi/document';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';
import type { Answer } from './harness/exchange';
import { guarded, tokensWith } from './harness/guarded-state';

const access = tokensWith({
  management: `
    acl = "write" keyring = "write" operator = "write" mesh = "write" peering = "write"
    agent_prefix "" { policy = "write" } event_prefix "" { policy = "write" } key_prefix "" { policy = "write" }
    node_prefix "" { policy = "write" } query_prefix "" { policy = "write" } session_prefix "" { policy = "write" }
    service_prefix "" { policy = "write" intentions = "write" }`,
  web: 'node_prefix "" { policy = "read" } service "web" { policy = "write" } key_prefix "web/" { policy = "write" }',
  oneNode: 'node "open" { policy = "read" } service_prefix "" { policy = "read" }',
});

/** Nothing listens there. */
const metricsProxy = { baseUrl: 'http://127.0.0.1:1', pathAllowlist: [], addHeaders: [] };
const ui = { enabled: true, metricsProxy };

let harness: Harness;
let ask: Ask;
const as = (token: string, line: string, body?: string | object): Promise<Answer> =>
  ask(line, body, { 'X-Consul-Token': token });

beforeAll(async () => {
  harness = await startHarness({ connect: true, ui }, (state) => guarded(state, access), access);
  ask = asking(harness);
  for (const name of ['web', 'hidden']) {
    const Service = { Service: name, Port: 80 };
    await as('management', 'PUT /v1/catalog/register', { Node: `${name}-node`, Address: '10.0.0.1', Service });
    await as('management', `PUT /v1/kv/${name}/key`, name);
    await as('management', 'PUT /v1/config', { Kind: 'service-defaults', Name: name, Protocol: 'http' });
    await as('management', 'POST /v1/query', { Name: name, Service: { Service: name } });
    await as('management', 'PUT /v1/session/create', { Node: `${name}-node`, NodeChecks: [] });
  }
  await as('management', 'POST /v1/query', { Name: 'selects-none', Service: { Service: 'hidden', Tags: ['none'] } });
});
afterAll(() => harness.stop());

/** A document without paths that never end or end the agent. */
async function operations(): Promise<readonly (readonly [method: string, path: string])[]> {
  const { paths } = jsonOf<OpenApiDocument>(await ask('GET /v1/openapi.json'));
  return Object.entries(paths).flatMap(([path, item]) =>
    /monitor|stream|openapi|^\/(?!v1)/.test(path)
      ? []
      : Object.keys(item).map((method) => [method.toUpperCase(), path] as const),
  );
}

const NAMES: Readonly<Record<string, string>> = { kind: 'service-defaults', key: 'hidden/key', id: 'hidden' };
const filled = (path: string): string =>
  path.replace(/\{(\w+)\}/g, (_, name: string) => NAMES[name] ?? (path.includes('node') ? 'hidden-node' : 'hidden'));

test('no route shows anything to a token without permissions', async () => {
  const leaks: string[] = [];
  for (const [method, path] of await operations()) {
    // As in Consul, everybody may run a query, and learns its service. The instances are hidden.
    if (method !== 'GET' || path.endsWith('/execute')) continue;
    const answer = await as('nobody', `GET ${filled(path)}?recurse&type=client&kind=&by=source&name=x`);
    // An error may repeat what was asked for.
    if (answer.status < 400 && /hidden/.test(textOf(answer))) leaks.push(`${path} ${textOf(answer).slice(0, 200)}`);
  }
  expect(leaks).toEqual([]);
});

test.each([
  ['web', 'hidden', true],
  ['web', 'web', false],
  ['web', 'selects-none', false],
  ['management', 'hidden', false],
])('the token %s executes the prepared query %s: filtered is %s', async (token, query, isFiltered) => {
  const answer = await as(token, `GET /v1/query/${query}/execute`);
  expect(jsonOf(answer)).toMatchObject({ ResultsFilteredByACLs: isFiltered });
  expect(answer.headers['x-consul-results-filtered-by-acls']).toBe(isFiltered ? 'true' : undefined);
});

test('the topology denies a call that no intention allows', async () => {
  for (const [name, Upstreams] of [
    ['web', [{ DestinationName: 'db', LocalBindPort: 1 }]],
    ['db', []],
  ]) {
    const Service = {
      Kind: 'connect-proxy',
      Service: `${name}-proxy`,
      Port: 1,
      Proxy: { DestinationServiceName: name, Upstreams },
    };
    for (const one of [Service, { Service: name }])
      await as('management', 'PUT /v1/catalog/register', { Node: 'web-node', Address: '10.0.0.1', Service: one });
  }
  const { Upstreams } = jsonOf(await as('management', 'GET /v1/internal/ui/service-topology/web?kind='));
  expect(Upstreams).toMatchObject([{ Name: 'db', Intention: { Allowed: false, DefaultAllow: false } }]);
  const callsFor = async (token) => jsonOf(await as(token, 'GET /v1/internal/ui/mesh-calls')).Calls;
  const call = { Source: 'web', Destination: 'db', IsRegistered: true };
  expect(await callsFor('management')).toEqual([{ ...call, Access: 'deny' }]);
  const Sources = ['web', 'batch'].map((Name) => ({ Name, Action: 'allow' }));
  await as('management', 'PUT /v1/config', { Kind: 'service-intentions', Name: 'db', Sources });
  expect(await callsFor('management')).toEqual([
    { ...call, Access: 'allow' },
    { ...call, Source: 'batch', Access: 'allow', IsRegistered: false },
  ]);
  expect(await callsFor('web')).toEqual([]);
});

test('the topology has the links of proxies on hidden nodes, and tells of hidden neighbours', async () => {
  const register = (Node: string, Service: object) =>
    as('management', 'PUT /v1/catalog/register', { Node, Address: '10.0.0.1', Service });
  const Upstreams = [{ DestinationName: 'store', LocalBindPort: 1 }];
  const Proxy = { DestinationServiceName: 'shop', Mode: 'transparent', Upstreams };
  await register('closed', { Kind: 'connect-proxy', Service: 'shop-proxy', Port: 1, Proxy });
  for (const Service of ['shop', 'store']) await register('open', { Service });
  const topologyOf = (name: string) => as('oneNode', `GET /v1/internal/ui/service-topology/${name}?kind=`);
  const [shop, store] = [await topologyOf('shop'), await topologyOf('store')];
  expect(jsonOf(shop)).toMatchObject({ Upstreams: [{ Name: 'store' }], TransparentProxy: true, FilteredByACLs: false });
  expect(jsonOf(store)).toMatchObject({ Downstreams: [{ Name: 'shop', Nodes: ['open'] }], FilteredByACLs: true });
  expect([shop, store].map(({ headers }) => headers['x-consul-results-filtered-by-acls'])).toEqual([undefined, 'true']);
});

test('no route changes anything for a token without permissions', async () => {
  const { view } = harness.state;
  const changing: string[] = [];
  const body = { Kind: 'service-defaults', Name: 'new', Node: 'new', Address: '10.0.0.2', Service: { Service: 'new' } };
  for (const [method, path] of await operations()) {
    if (method === 'GET') continue;
    const { revision } = view;
    await as('nobody', `${method} ${filled(path)}`, body);
    if (view.revision !== revision) changing.push(`${method} ${path}`);
  }
  expect(changing).toEqual([]);
});

test('hidden rows are reported only if ?node-meta would have found them', async () => {
  const Service = { Service: 'hidden', Port: 80 };
  const Check = { CheckID: 'up', ServiceID: 'hidden', Status: 'passing' };
  const node = { Node: 'racked', Address: '10.0.0.2', NodeMeta: { rack: 'a' } };
  await as('management', 'PUT /v1/catalog/register', { ...node, Service, Check });
  const paths = ['catalog/services', 'catalog/service/hidden', 'health/service/hidden', 'health/checks/hidden'];
  for (const path of [...paths, 'health/state/any']) {
    const headerFor = async (rack: string): Promise<unknown> =>
      (await as('web', `GET /v1/${path}?node-meta=rack:${rack}`)).headers['x-consul-results-filtered-by-acls'];
    expect([path, await headerFor('a'), await headerFor('b')]).toEqual([path, 'true', undefined]);
  }
  await as('management', 'PUT /v1/catalog/deregister', { Node: node.Node });
});

test('a node whose services are all hidden has an empty list of them', async () => {
  expect(jsonOf(await as('web', 'GET /v1/catalog/node-services/hidden-node'))).toMatchObject({ Services: [] });
});

test('the instances for the mesh are found whatever ?tag says', async () => {
  const Service = { Service: 'native', Port: 80, Connect: { Native: true }, Tags: ['v1'] };
  await as('management', 'PUT /v1/catalog/register', { Node: 'meshed', Address: '10.0.0.3', Service });
  for (const area of ['health', 'catalog'])
    expect(jsonOf(await as('management', `GET /v1/${area}/connect/native?tag=v2`))).toHaveLength(1);
  await as('management', 'PUT /v1/catalog/deregister', { Node: 'meshed' });
});

test('lists have what the token may read, and say that something is missing', async () => {
  const services = await as('web', 'GET /v1/catalog/services');
  expect(Object.keys(jsonOf<object>(services))).toEqual(['web']);
  expect(services.headers).toMatchObject({
    'x-consul-results-filtered-by-acls': 'true',
    'x-consul-default-acl-policy': 'deny',
  });
  expect(jsonOf<unknown[]>(await as('web', 'GET /v1/health/service/hidden'))).toEqual([]);
  expect(textOf(await as('web', 'GET /v1/kv/?keys'))).toContain('web/key');
  expect(textOf(await as('web', 'GET /v1/kv/?keys'))).not.toContain('hidden');
  expect((await as('web', 'GET /v1/kv/hidden/?recurse')).status).toBe(404);
});

test.each([
  ['health/service/web', undefined],
  ['health/connect/web', undefined],
  ['config/service-defaults', undefined],
  ['health/checks/web', '1'],
  ['catalog/service/web', '1'],
])('a refused read of %s has the index that it has with Consul', async (path, index) => {
  const refused = await as('management', `GET /v1/${path}?filter=%22`);
  expect(refused.status).toBeGreaterThanOrEqual(400);
  expect(refused.headers['x-consul-index']).toBe(index);
});

test('the metrics of all services are only for tokens that may read all', async () => {
  const path = 'GET /v1/internal/ui/metrics-proxy/x';
  const statuses = await Promise.all(['web', 'management'].map(async (token) => (await as(token, path)).status));
  expect(statuses).toEqual([403, 502]);
  // The parameter is for the metrics server.
  expect((await as('web', `${path}?token=management`)).status).toBe(403);
  expect((await as('management', `${path}?token=prometheus`)).status).toBe(502);
});

test('only tokens that an agent has can be changed', async () => {
  for (const name of ['unknown', 'constructor'])
    expect((await as('management', `PUT /v1/agent/token/${name}`, { Token: 'x' })).status).toBe(404);
});

test('a refusal names the accessor, the permission and the resource', async () => {
  const answer = await as('web', 'GET /v1/kv/hidden/key');
  expect([answer.status, textOf(answer)]).toEqual([
    403,
    `Permission denied: token with AccessorID 'of-web' lacks permission 'key:read' on "hidden/key"`,
  ]);
  expect((await as('web', 'PUT /v1/kv/hidden/key', 'x')).status).toBe(403);
  expect((await as('web', 'PUT /v1/kv/web/key', 'x')).status).toBe(200);
});

test('repeated requests do not give one token the answer for another', async () => {
  for (const line of ['GET /v1/kv/hidden/key?raw', 'GET /v1/catalog/service/hidden', 'GET /v1/kv/?keys']) {
    for (let round = 0; round < 3; round++) {
      expect(textOf(await as('management', line))).toContain('hidden');
      const other = await as('web', line);
      expect(other.status === 403 || !textOf(other).includes('hidden')).toBe(true);
      expect(textOf(await ask(`${line}${line.includes('?') ? '&' : '?'}token=management`))).toContain('hidden');
    }
  }
});

test('events and gossip keys need their own permissions', async () => {
  const fired = async (token: string): Promise<unknown> => {
    const answer = await as(token, 'PUT /v1/event/fire/deploy', 'x');
    return [answer.status, answer.status === 200 ? '' : textOf(answer)];
  };
  expect(await fired('web')).toEqual([403, 'Permission denied']);
  expect(await fired('management')).toEqual([200, '']);
  expect(jsonOf<unknown[]>(await as('management', 'GET /v1/event/list'))).toHaveLength(1);
  const hidden = await as('web', 'GET /v1/event/list');
  expect(jsonOf<unknown[]>(hidden)).toEqual([]);
  expect(hidden.headers).toMatchObject({ 'x-consul-index': '1', 'x-consul-results-filtered-by-acls': 'true' });
  expect((await as('web', 'GET /v1/operator/keyring')).status).toBe(403);
  expect((await as('web', 'PUT /v1/operator/keyring', { Key: 'x' })).status).toBe(403);
});

test('search finds only the check outputs that the token may read', async () => {
  for (const name of ['web', 'hidden']) {
    const Check = { CheckID: 'db', Name: 'DB', ServiceID: name, Status: 'critical', Output: 'pool exhausted' };
    await as('management', 'PUT /v1/catalog/register', { Node: `${name}-node`, Address: '10.0.0.1', Check });
  }
  const found = async (token) =>
    jsonOf(await as(token, 'GET /v1/search?q=exhausted')).Results.map((one) => one.Service);
  expect([await found('management'), await found('web')]).toEqual([['hidden', 'web'], ['web']]);
  for (const Node of ['web-node', 'hidden-node'])
    await as('management', 'PUT /v1/catalog/deregister', { Node, CheckID: 'db' });
});
