import { randomUUID } from 'node:crypto';
import { ComposedAgent } from '../src/testing/composed-agent';

const ROOT = '5e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01';
const ALL = `key_prefix "" { policy = "read" } service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }`;
const SOME = `key_prefix "app/" { policy = "read" } key "app/secret" { policy = "deny" }
  service "web" { policy = "read" } node "open" { policy = "read" }`;
const READS = [
  ...['/kv/app/?recurse', '/kv/app/?keys', '/kv/app/color', '/kv/app/secret', '/catalog/services', '/catalog/nodes'],
  ...['/health/service/web', '/health/connect/web', '/health/checks/web', '/catalog/service/web', '/health/service/db'],
  ...[
    '/health/state/any',
    '/health/node/open',
    '/catalog/node/open',
    '/catalog/node-services/open',
    '/catalog/node/closed',
  ],
];
let server: ComposedAgent;
let client: ComposedAgent;

async function send(to: ComposedAgent, token: string, path: string, method = 'GET', body?: unknown) {
  const url = `http://127.0.0.1:${to.agent.listening().http}/v1${path}`;
  const response = await fetch(url, { method, body: JSON.stringify(body), headers: { 'X-Consul-Token': token } });
  const filtered = response.headers.get('x-consul-results-filtered-by-acls');
  return { status: response.status, filtered, text: await response.text() };
}

const write = (path: string, body: unknown) => send(server, ROOT, path, 'PUT', body);

async function topics(): Promise<number> {
  const { text } = await send(client, ROOT, '/agent/metrics?format=prometheus');
  return Number(/^tribune_replica_topics (\d+)/m.exec(text)![1]);
}

/** The client agent follows the new token, and has no topic for it but one of its own. */
async function newToken(Rules: string) {
  const [secret, accessor, Name] = [randomUUID(), randomUUID(), randomUUID()];
  await write('/acl/policy', { Name, Rules });
  await write('/acl/token', { SecretID: secret, AccessorID: accessor, Policies: [{ Name }] });
  await send(client, secret, `/kv/app/${Name}.`);
  return { secret, remove: () => send(server, ROOT, `/acl/token/${accessor}`, 'DELETE') };
}

beforeAll(async () => {
  const common = (
    tokens: string,
  ) => `acl { enabled = true default_policy = "deny" tokens { agent = "${ROOT}" ${tokens} } }
    telemetry { prometheus_retention_time = "1m" }`;
  server = new ComposedAgent(common(`initial_management = "${ROOT}"`), '-dev', '-node=server');
  await server.agent.start();
  // A client agent that starts before its token exists reopens its feed a second later.
  await server.whenRegistered('server', ROOT);
  const join = `-retry-join=127.0.0.1:${server.agent.listening().serfLan}`;
  client = new ComposedAgent(common(''), '-dev', '-server=false', '-node=client', join);
  await client.agent.start();
  for (const node of ['server', 'client']) await client.whenRegistered(node, ROOT);
  for (const key of ['app/color', 'app/secret']) await write(`/kv/${key}`, 'blue');
  for (const Node of ['open', 'closed'])
    for (const Service of ['web', 'db']) {
      const Check = { CheckID: Service, Name: 'up', ServiceID: Service };
      await write('/catalog/register', { Node, Address: '127.0.0.9', Service: { Service }, Check });
    }
});

afterAll(async () => {
  await client.stop();
  await server.stop();
});

test("tokens read the topics of another one, and each gets the server's response for its own rules", async () => {
  const [first, second, limited] = [await newToken(ALL), await newToken(ALL), await newToken(SOME)];
  for (const path of [...READS, ...READS, ...READS]) await send(client, first.secret, path);
  const before = await topics();
  for (const { secret } of [second, limited])
    for (const path of READS)
      expect([path, await send(client, secret, path)]).toEqual([path, await send(server, secret, path)]);
  expect(await topics()).toBeLessThanOrEqual(before);
  expect((await send(client, limited.secret, '/health/service/web')).filtered).toBe('true');
});

test('a deleted token borrows nothing, and the deletion of the lender takes nothing from the others', async () => {
  const [lender, deleted, remaining] = [await newToken(ALL), await newToken(ALL), await newToken(ALL)];
  const read = (token: { secret: string }) => send(client, token.secret, '/kv/app/shared?raw');
  await write('/kv/app/shared', 1);
  for (const token of [lender, lender, lender, deleted, remaining]) expect((await read(token)).text).toBe('1');
  await deleted.remove();
  expect((await read(deleted)).status).toBe(403);
  await lender.remove();
  await write('/kv/app/shared', 2);
  expect((await read(remaining)).text).toBe('2');
});
