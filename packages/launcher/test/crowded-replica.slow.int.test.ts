import { eventually } from '@tribune/testkit';
import { ComposedAgent } from '../src/testing/composed-agent';

const ROOT = '5e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01';
const READER = '6e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01';
const RULES = `key_prefix "app/" { policy = "write" } key "app/secret" { policy = "deny" }
  service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }`;
let server: ComposedAgent;
let client: ComposedAgent;
let hasTenants = false;

async function send(to: ComposedAgent, token: string, path: string, method = 'GET', body?: string) {
  const url = `http://127.0.0.1:${to.agent.listening().http}/v1${path}`;
  const response = await fetch(url, { method, body, headers: { 'X-Consul-Token': token } });
  const headers = [...response.headers].filter(([name]) => !['date', 'connection', 'keep-alive'].includes(name));
  return { status: response.status, headers: Object.fromEntries(headers), text: await response.text() };
}

const write = (path: string, body: unknown) =>
  send(server, ROOT, path, 'PUT', typeof body === 'string' ? body : JSON.stringify(body));

async function metric(of: ComposedAgent, pattern: RegExp): Promise<number> {
  const { text } = await send(of, ROOT, '/agent/metrics?format=prometheus');
  const lines = text.split('\n').filter((line) => pattern.test(line));
  return lines.reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0);
}

const topics = () => metric(client, /^tribune_replica_topics /);
/** These are the requests to a route that the server's HTTP API has answered, also those from the tunnel. */
const requestsTo = (route: string) => metric(server, new RegExp(`^tribune_\\w*requests_total\\{.*"/v1/${route}"`));

async function newToken(SecretID: string): Promise<string> {
  const { text } = await write('/acl/token', { SecretID, Policies: [{ Name: 'reader' }] });
  return (JSON.parse(text) as { AccessorID: string }).AccessorID;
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
  await eventually('the client agent is in the catalog', async () =>
    (await send(client, ROOT, '/health/node/client')).text.includes('serfHealth'),
  );
  await write('/acl/policy', { Name: 'reader', Rules: RULES });
  await newToken(READER);
  for (const key of ['app/color', 'app/secret', 'other']) await write(`/kv/${key}?flags=18446744073709551615`, 'blue');
  await write('/kv/app/empty', '');
  await write('/kv/app/large', 'x'.repeat(100_000));
});

// The agent drops its topics when tenants are enabled or disabled.
beforeEach(async () => {
  if (hasTenants || (await topics()) > 1_000) return;
  for (let first = 0; first < 1_500; first += 50)
    for (let round = 0; round < 2; round++)
      await Promise.all(Array.from({ length: 50 }, (_, i) => send(client, READER, `/kv/app/scan/${first + i}.?stale`)));
});

afterAll(async () => {
  await client.stop();
  await server.stop();
});

test('an application that reads many keys leaves room for the topics of others', async () => {
  const before = await topics();
  expect(before).toBeGreaterThan(1_000);
  expect(before).toBeLessThan(1_100);
  await send(client, READER, '/health/service/web?cached');
  expect(await topics()).toBe(before + 1);
});

test('further keys need no topic, and each read has the latest write', async () => {
  await write('/kv/app/counter', '');
  const before = await topics();
  for (let i = 0; i < 20; i++) {
    await write('/txn', [{ KV: { Verb: 'set', Key: 'app/counter', Value: btoa(String(i)) } }]);
    for (const query of ['?raw', '?raw&stale'])
      expect((await send(client, READER, `/kv/app/counter${query}`)).text).toBe(String(i));
  }
  expect(await topics()).toBeLessThanOrEqual(before);
});

test.each([
  ...['', '?raw', '?pretty', '?consistent', '?stale', '?dc=dc1', '?stale&consistent'].map((one) => `app/color${one}`),
  ...['app/missing', 'app/missing?raw', 'app/empty', 'app/empty?raw', 'app/large', 'app/secret', 'other'],
])("%s gets the server's response", async (key) => {
  for (const token of [READER, '', '00000000-1111-2222-3333-444444444444'])
    expect(await send(client, token, `/kv/${key}`)).toEqual(await send(server, token, `/kv/${key}`));
});

test('a deleted token reads nothing more', async () => {
  const secret = '7e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01';
  const accessor = await newToken(secret);
  expect((await send(client, secret, '/kv/app/color')).status).toBe(200);
  await send(server, ROOT, `/acl/token/${accessor}`, 'DELETE');
  expect((await send(client, secret, '/kv/app/color')).status).toBe(403);
});

describe('a transaction', () => {
  const kv = (Verb: string, Key: string) => ({ KV: { Verb, Key } });
  const run = (to: ComposedAgent, token: string, operations: readonly object[]) =>
    send(to, token, '/txn', 'PUT', JSON.stringify(operations));

  test.each([
    ['only reads', [kv('get', 'app/color')], 1],
    ['writes, and reads a tree with a hidden key', [kv('delete', 'app/none'), kv('get-tree', 'app/s')], 0],
    ['writes a forbidden key', [kv('set', 'other')], 0],
    ['fails', [kv('delete', 'app/color'), kv('get', 'app/missing')], 0],
  ])("that %s gets the server's response", async (_, operations, tunnelled) => {
    for (const token of [READER, '00000000-1111-2222-3333-444444444444']) {
      const expected = await run(server, token, operations);
      const before = await requestsTo('txn');
      expect(await run(client, token, operations)).toEqual(expected);
      expect(await requestsTo('txn')).toBe(before + tunnelled);
    }
  });
});

describe('with tenants', () => {
  const SHOP = '8e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01';
  beforeAll(async () => {
    await write('/operator/tenancy', { Enabled: true });
    await write('/namespace/shop', {});
    await write('/acl/policy?ns=shop', { Name: 'keys', Rules: 'key_prefix "" { policy = "write" }' });
    await write('/acl/token?ns=shop', { SecretID: SHOP, Policies: [{ Name: 'keys' }] });
    await write('/kv/app/color?ns=shop', 'red');
    await write('/catalog/register', { Node: 'n', Address: '127.0.0.9', Check: { Name: 'disk' } });
    await send(client, ROOT, '/namespaces');
    hasTenants = true;
  });
  afterAll(async () => {
    await send(server, ROOT, '/namespace/shop', 'DELETE');
    await eventually('the deletion', async () => (await send(server, ROOT, '/namespace/shop')).status === 404);
    await write('/operator/tenancy', { Enabled: false });
    await eventually('the client agent knows', async () => (await send(client, ROOT, '/namespaces')).status === 404);
    hasTenants = false;
  });

  test("each token reads its own namespace's key", async () => {
    const colors = await Promise.all([READER, SHOP].map((token) => send(client, token, '/kv/app/color?raw')));
    expect(colors.map(({ text }) => text)).toEqual(['blue', 'red']);
  });

  const QUERIES = ['', '?ns=shop', '?ns=default', '?ns=missing', '?ns=*', '?partition=missing'];

  test.each(QUERIES)("a read with '%s' gets the server's response", async (query) => {
    for (const token of [READER, SHOP, ROOT, '', 'unknown'])
      for (const path of [`/kv/app/color${query}`, `/kv/app/missing${query}`])
        expect(await send(client, token, path)).toEqual(await send(server, token, path));
  });

  test.each([
    ['keys', { KV: { Verb: 'get', Key: 'app/color' } }, 0],
    ['a key of a named namespace', { KV: { Verb: 'get', Key: 'app/color', Namespace: 'shop' } }, 0],
    ['a check', { Check: { Verb: 'get', Check: { Node: 'n', CheckID: 'disk' } } }, 1],
  ])("a transaction on %s gets the server's response", async (_, operation, tunnelled) => {
    const body = JSON.stringify([{ KV: { Verb: 'delete', Key: 'app/none' } }, operation]);
    for (const query of QUERIES)
      for (const token of [READER, SHOP, ROOT, 'unknown']) {
        const expected = await send(server, token, `/txn${query}`, 'PUT', body);
        expect(await send(client, token, `/txn${query}`, 'PUT', body)).toEqual(expected);
      }
    const before = await requestsTo('txn');
    expect((await send(client, ROOT, '/txn?ns=shop', 'PUT', body)).status).toBe(200);
    expect(await requestsTo('txn')).toBe(before + tunnelled);
  });
});
