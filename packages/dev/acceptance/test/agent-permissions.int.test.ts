import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { type AgentProcess, type Answer, eventually, ProcessCluster, TOKENS } from '@tribune/testkit';

const ROOT = TOKENS.operator;
const WIDE =
  'key_prefix "app/" { policy = "write" } service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }';
const NARROW = `key_prefix "app/" { policy = "read" } key_prefix "app/hidden" { policy = "deny" }
  service "web" { policy = "read" } node "n1" { policy = "read" }`;

let cluster: ProcessCluster;
let server: AgentProcess;
let client: AgentProcess;
let wide: string;
let narrow: string;

const ask = (agent: AgentProcess, token: string, path: string, method = 'GET', body?: string) =>
  agent.http.send(method, `/v1${path}`, body, token === '' ? {} : { 'X-Consul-Token': token });

async function manage(method: string, path: string, body: unknown = '') {
  const { status, text } = await ask(
    server,
    ROOT,
    path,
    method,
    typeof body === 'string' ? body : JSON.stringify(body),
  );
  if (status !== 200) throw new Error(`${path}: ${text}`);
  return JSON.parse(text);
}

async function newToken(Rules: string, Description = '') {
  const { ID } = await manage('PUT', '/acl/policy', { Name: randomUUID(), Rules });
  return manage('PUT', '/acl/token', { Policies: [{ ID }], Description });
}

async function metric(agent: AgentProcess, pattern: RegExp): Promise<number> {
  const { text } = await agent.http.send('GET', '/metrics', undefined, { 'X-Consul-Token': ROOT });
  const lines = text.split('\n').filter((line) => pattern.test(line));
  return lines.reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0);
}

const serverRequests = () => metric(server, /^tribune_catalog_api_requests_total.*"\/v1\/(kv|health|catalog)\//);
const parksAt = (agent: AgentProcess, count: number) =>
  eventually(`${count} wait`, async () => (await metric(agent, /^tribune_catalog_api_blocking_queries/)) === count);
const indexOf = ({ headers }: Answer) => String(headers['x-consul-index']);

beforeAll(async () => {
  cluster = await ProcessCluster.start({
    servers: 1,
    clientAgents: 1,
    hasTenants: false,
    settings: { performance: { rpc_hold_timeout: '2s' } },
  });
  [server, client] = [cluster.servers[0]!, cluster.clientAgents[0]!];
  await cluster.registered();
  [wide, narrow] = [(await newToken(WIDE, 'the shop')).SecretID, (await newToken(NARROW)).SecretID];
  for (const key of ['app/a', 'app/dir/b', 'app/hidden', 'other']) await manage('PUT', `/kv/${key}`, key);
  for (const [Node, Service] of [
    ['n1', 'web'],
    ['n2', 'web'],
    ['n1', 'db'],
  ]) {
    const Check = { Name: Service, Status: 'passing', ServiceID: Service };
    await manage('PUT', '/catalog/register', { Node, Address: '127.0.0.9', Service: { Service }, Check });
  }
});
beforeEach(async () => {
  if (server.isRunning) return;
  await cluster.revive();
  await eventually('the client agent serves reads itself again', async () => {
    const before = await serverRequests();
    const responses = await Promise.all(READS.map((path) => ask(client, wide, path)));
    return responses.every(({ status }) => status < 500) && (await serverRequests()) === before;
  });
});
afterAll(() => cluster.dispose());

const READS = [
  ...[
    '/kv/app/a',
    '/kv/app/a?raw',
    '/kv/app/hidden',
    '/kv/app/missing',
    '/kv/app/?recurse',
    '/kv/app/?keys&separator=/',
  ],
  ...['/health/service/web?passing', '/health/service/db?stale', '/health/service/none', '/health/connect/web'],
  ...['/health/node/n1', '/health/checks/web', '/catalog/service/web?filter=Node==n2', '/catalog/node/n1'],
  '/catalog/services?consistent',
];

test('every token gets the response of the server, whatever other tokens have read', async () => {
  const comparable = ({ status, text, headers: { date: _, 'keep-alive': __, ...headers } }: Answer) => ({
    status,
    text,
    // A stale read at a client agent reports the age of its own rows.
    headers: { ...headers, 'x-consul-lastcontact': Number(headers['x-consul-lastcontact']) < 1_500 },
  });
  for (const path of [...READS, '/kv/other', '/kv/?recurse', '/catalog/services?filter=%28'])
    for (const token of [ROOT, wide, narrow, '', randomUUID()]) {
      const from = async (agent: AgentProcess) => comparable(await ask(agent, token, path));
      let expected;
      let responses;
      // The leader and the agents write by themselves, which changes indexes. Only an unchanged state can be compared.
      do {
        expected = await from(server);
        // The third response comes from the cache of encoded responses.
        responses = [await from(client), await from(client), await from(client)];
      } while (!isDeepStrictEqual(await from(server), expected));
      expect([path, responses]).toEqual([path, [expected, expected, expected]]);
    }
});

test('reads and writes with the permission reach no HTTP API of a server', async () => {
  await ask(server, wide, '/kv/app/a');
  const before = await serverRequests();
  expect(before).toBeGreaterThan(0);
  for (const path of READS) await ask(client, wide, path);
  expect((await ask(client, wide, '/kv/app/a', 'PUT', 'new')).text).toMatch(/^true/);
  expect((await ask(client, wide, '/kv/app/a?raw')).text).toBe('new');
  const refusal = await ask(client, narrow, '/kv/app/a', 'DELETE');
  expect(await serverRequests()).toBe(before);
  expect(refusal).toMatchObject({ status: 403, text: (await ask(server, narrow, '/kv/app/a', 'DELETE')).text });
});

test.each([
  ['GET /connect/ca/roots', 200],
  ['GET /agent/connect/ca/roots', 200],
  ['GET /agent/service/none', 403],
  ['GET /agent/health/service/id/none', 403],
])('%s with an unknown token gets %i', async (line, status) => {
  const [method, path] = line.split(' ');
  for (const agent of [server, client]) expect((await ask(agent, randomUUID(), path!, method)).status).toBe(status);
});

test('the ingress gateways of a service need the permission to read it', async () => {
  expect((await ask(client, narrow, '/health/ingress/web')).status).toBe(200);
  expect((await ask(client, narrow, '/health/ingress/db')).status).toBe(403);
});

test('the services behind a gateway do not depend on the permission for their nodes', async () => {
  await manage('PUT', '/config', { Kind: 'terminating-gateway', Name: 'out', Services: [{ Name: '*' }] });
  const { SecretID } = await newToken('service "out" { policy = "read" } service "db" { policy = "read" }');
  const { text } = await ask(client, SecretID, '/catalog/gateway-services/out');
  await manage('DELETE', '/config/terminating-gateway/out');
  expect(JSON.parse(text)).toMatchObject([{ Service: { Name: 'db' } }]);
});

test('mesh gateways are listed for tokens that may read them', async () => {
  const Service = { Service: 'gateway', Kind: 'mesh-gateway', Port: 8443 };
  await manage('PUT', '/catalog/register', { Node: 'g', Address: '127.0.0.9', Service });
  const listed = async (token: string) => (await ask(client, token, '/internal/federation-states/mesh-gateways')).text;
  await eventually('the gateway', async () => (await listed(wide)).includes('8443'));
  expect(JSON.parse(await listed(narrow))).toEqual({});
});

test('a cached read reports hidden rows', async () => {
  const { headers } = await ask(client, narrow, '/catalog/services?cached');
  expect(headers['x-consul-results-filtered-by-acls']).toBe('true');
});

test("a renewal gets the server's response, and reaches its HTTP API only if it fails", async () => {
  const renewals = () => metric(server, /^tribune_catalog_api_requests_total.*session\/renew/);
  const renew = (agent: AgentProcess, token: string, id: string) =>
    ask(agent, token, `/session/renew/${id}`, 'PUT').then(({ status, text }) => ({ status, text }));
  const create = async (Name: string) => (await manage('PUT', '/session/create', { Name, TTL: '1h' })).ID;
  const [id, large] = [await create('lock'), await create('x'.repeat(5_000))];
  expect((await renew(client, ROOT, id)).text).toContain('"Name":"lock"');
  expect(await renewals()).toBe(0);
  expect(await metric(server, /^tribune_raft_core_session_renewal_seconds_count/)).toBe(1);
  for (const [token, session, status] of [
    [ROOT, id, 200],
    [ROOT, large, 200],
    [wide, id, 403],
    [ROOT, randomUUID(), 404],
    [randomUUID(), randomUUID(), 403],
  ])
    expect(await renew(client, token, session)).toEqual({ ...(await renew(server, token, session)), status });
});

test('a deleted token is refused by the next read, and its blocking query ends', async () => {
  const { SecretID, AccessorID } = await newToken(WIDE);
  for (let round = 0; round < 2; round++) await ask(client, SecretID, '/kv/app/a');
  const waiting = ask(client, SecretID, `/kv/app/a?index=${indexOf(await ask(client, SecretID, '/kv/app/a'))}`);
  await parksAt(client, 1);
  await manage('DELETE', `/acl/token/${AccessorID}`);
  expect(await ask(client, SecretID, '/kv/app/a')).toMatchObject({ status: 403, text: 'ACL not found' });
  expect((await waiting).status).toBe(403);
});

test("a deleted token loses the agent's own routes long before token_ttl", async () => {
  const { SecretID, AccessorID } = await newToken('agent_prefix "" { policy = "read" }');
  expect((await ask(client, SecretID, '/agent/self')).status).toBe(200);
  // The agent has the token on its feed when this read is served.
  await ask(client, SecretID, '/kv/app/a');
  await manage('DELETE', `/acl/token/${AccessorID}`);
  // The fence of this read brings the revocation.
  await ask(client, wide, '/kv/app/a');
  expect((await ask(client, SecretID, '/agent/self')).status).toBe(403);
});

test('servers know who watches a key at the agent', async () => {
  const waiting = ask(client, wide, `/kv/app/a?raw&index=${indexOf(await ask(client, wide, '/kv/app/a'))}`);
  await parksAt(client, 1);
  expect(await manage('GET', '/kv/app/a?watchers')).toMatchObject({
    Clients: [{ Node: 'c0', Description: 'the shop' }],
  });
  await manage('PUT', '/kv/app/a', 'newer');
  expect((await waiting).text).toBe('newer');
});

test('a hidden neighbour moves a blocking query to the server without waking it', async () => {
  const { SecretID } = await newToken('key "app/x" { policy = "read" }');
  await manage('PUT', '/kv/app/x', 'old');
  const waiting = ask(client, SecretID, `/kv/app/x?raw&index=${indexOf(await ask(client, SecretID, '/kv/app/x'))}`);
  await parksAt(client, 1);
  await manage('PUT', '/kv/app/x2', 'hidden');
  await parksAt(server, 1);
  await manage('PUT', '/kv/app/x', 'new');
  expect((await waiting).text).toBe('new');
});

test('a limit for clients counts the reads at the agent', async () => {
  // The agent goes on forwarding a limited token's reads for a while, so no other test may use it.
  const { SecretID } = await newToken(WIDE);
  expect((await ask(client, SecretID, '/kv/app/a')).status).toBe(200);
  await manage('PUT', '/config', {
    Kind: 'control-plane-request-limit',
    Name: 'all',
    Mode: 'enforcing',
    KV: { ReadRate: 0.001 },
  });
  // A separate catalog-api counts reads only when its replica has the limit.
  await manage('GET', '/config/control-plane-request-limit/all');
  expect((await ask(client, SecretID, '/kv/app/a')).status).toBe(200);
  expect((await ask(client, SecretID, '/kv/app/a')).status).toBe(429);
  await manage('DELETE', '/config/control-plane-request-limit/all');
});

test('without a server, cached reads go on and tell their age', async () => {
  const [whole, filtered] = [(await newToken(WIDE)).SecretID, (await newToken(NARROW)).SecretID];
  const path = '/health/service/web?cached';
  const before = [(await ask(client, whole, path)).text, (await ask(client, filtered, path)).text];
  expect(before[0]).not.toBe(before[1]);
  // Both tokens read the agent's rows of that service. Of this list it has only a server's response.
  const fetched = '/catalog/gateway-services/web?cached';
  expect((await ask(client, filtered, fetched)).status).toBe(200);
  await server.kill();
  await eventually('the age grows', async () => Number((await ask(client, whole, path)).headers.age) > 1);
  const hit = (text: string | undefined) => ({ status: 200, text, headers: { 'x-cache': 'HIT' } });
  expect([await ask(client, whole, path), await ask(client, filtered, path)]).toMatchObject(before.map(hit));
  const limited = (control: string) =>
    client.http.send('GET', `/v1${fetched}`, undefined, { 'X-Consul-Token': filtered, 'Cache-Control': control });
  const answers = [limited('max-age=1, stale-if-error=600'), limited('max-age=1'), ask(client, '', path)];
  expect((await Promise.all(answers)).map(({ status }) => status)).toEqual([200, 500, 500]);
});
