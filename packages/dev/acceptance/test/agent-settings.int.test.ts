import { connect } from 'node:net';
import { Metadata, status } from '@grpc/grpc-js';
import { ProcessCluster, TOKENS } from '@tribune/testkit';
import { call, plainClient } from '../src/plain-grpc';

const ROOT = TOKENS.operator;
const LARGE = 'x'.repeat(600_000);
const CHUNKED = { 'Transfer-Encoding': 'chunked' };

let cluster;
let server;
let client;

const ask = (agent, line, body, headers = {}) =>
  agent.http.send(line.split(' ')[0], `/v1${line.split(' ')[1]}`, body, { 'X-Consul-Token': ROOT, ...headers });
const statusOf = async (...request) => (await ask(...request)).status;

/** Starts a further client agent with these settings. */
async function startClient(settings) {
  const agent = await cluster.addClientAgent();
  return agent.start(`-hcl=${settings}`).ready();
}

/** Resolves with the name of the status of one call of `kv.v1`. */
async function grpcStatusOf(agent, method, request) {
  const kv = plainClient('tribune/kv/v1/kv.proto', 'tribune.kv.v1.KV', agent.ports.grpc, agent.host);
  const sent = call(kv, method, request, Metadata.fromHttp2Headers({ 'x-consul-token': ROOT }));
  const { code = status.OK } = await sent.catch((error) => error).finally(() => kv.close());
  return status[code];
}

beforeAll(async () => {
  cluster = await ProcessCluster.start({ servers: 1, clientAgents: 1 });
  [server, client] = [cluster.servers[0], cluster.clientAgents[0]];
});
afterAll(() => cluster.dispose());

test('a client agent does not report the statistics of its server as its own', async () => {
  const { Stats } = JSON.parse((await ask(client, 'GET /agent/self')).text);
  expect(Stats.consul).toEqual({ acl: 'enabled', known_servers: '1', server: 'false' });
  expect(Object.keys(Stats)).toEqual(['agent', 'build', 'consul', 'runtime', 'serf_lan']);
});

test('a client cannot choose its own limits', async () => {
  const headers = { ...CHUNKED, Connection: 'x-tribune-key-limits', 'X-Tribune-Key-Limits': '900000,900000,1,1' };
  for (const agent of [server, client]) expect(await statusOf(agent, 'PUT /kv/a', LARGE, headers)).toBe(413);
});

test.each([
  ['PUT /kv/a', 413],
  ['PUT /snapshot', 403],
])('after a server has refused the upload of %s, the next request gets its response', async (line, status) => {
  for (let round = 0; round < 20; round++) {
    expect(await statusOf(client, line, LARGE, { 'X-Consul-Token': '' })).toBe(status);
    expect(await statusOf(client, 'GET /status/leader')).toBe(200);
  }
});

test.each([
  ['GET /v1/status/leader', '', ''],
  ['PUT /v1/session/create', 'Content-Length: 2\r\n', '{}'],
  ['PUT /v1/session/create', 'Content-Length: 2\r\nExpect: 100-continue\r\n', '{}'],
  ['PUT /v1/kv/a', 'Content-Length: 2\r\nExpect: 100-continue\r\n', '{}'],
])('%s in HTTP/1.0 without a host, with %j, gets one successful response', async (line, headers, body) => {
  for (const { ports, host } of [server, client]) {
    const socket = connect(ports.http, host);
    socket.write(`${line} HTTP/1.0\r\nX-Consul-Token: ${ROOT}\r\n${headers}\r\n${body}`);
    expect((await socket.toArray()).join('')).toMatch(/^HTTP\/1.1 200 /);
  }
});

describe('settings that only the client agent has hold for the requests that it forwards', () => {
  let agent;
  beforeAll(async () => {
    agent = await startClient(`limits { kv_max_value_size = 700000 txn_max_req_len = 900000 } discovery_max_stale = "1m"
      disable_kv_key_validation = true disable_http_unprintable_char_filter = true`);
  });

  test('sizes', async () => {
    const txn = JSON.stringify([{ KV: { Verb: 'set', Key: 'large', Value: Buffer.from(LARGE).toString('base64') } }]);
    expect(await statusOf(agent, 'PUT /txn', txn)).toBe(200);
    expect((await ask(server, 'GET /kv/large?raw')).text).toBe(LARGE);
    expect(await statusOf(agent, 'PUT /kv/large', LARGE, CHUNKED)).toBe(200);
    expect(await statusOf(server, 'PUT /kv/large', LARGE)).toBe(413);
    expect((await ask(agent, 'PUT /kv/large', 'x'.repeat(700_001))).text).toContain('max size: 700000 bytes');
    const twice = (bytes) => ({ ops: ['a', 'b'].map((key) => ({ verb: 'SET', key, value: Buffer.alloc(bytes) })) });
    expect(await grpcStatusOf(agent, 'txn', twice(450_000))).toBe('OK');
    expect(await grpcStatusOf(agent, 'txn', twice(450_001))).toBe('INVALID_ARGUMENT');
    for (const one of [server, client]) expect(await grpcStatusOf(one, 'txn', twice(300_000))).toBe('INVALID_ARGUMENT');
  });

  test.each([
    ['a%20', 500],
    ['a%01', 400],
  ])('the key %s', async (key, refusal) => {
    expect(await statusOf(agent, `PUT /kv/${key}`, 'x', CHUNKED)).toBe(200);
    expect(await statusOf(server, `PUT /kv/${key}`, 'x')).toBe(refusal);
  });

  test.each(['a ', '/a', 'a/../b'])('the key %j, in a transaction and over gRPC', async (key) => {
    const txn = JSON.stringify([{ KV: { Verb: 'set', Key: key } }]);
    const statusesAt = async (one) => [
      await statusOf(one, 'PUT /txn', txn),
      await grpcStatusOf(one, 'put', { key }),
      await grpcStatusOf(one, 'txn', { ops: [{ verb: 'SET', key }] }),
    ];
    expect(await statusesAt(agent)).toEqual([200, 'OK', 'OK']);
    for (const one of [server, client]) {
      expect(await statusesAt(one)).toEqual([400, 'INVALID_ARGUMENT', 'INVALID_ARGUMENT']);
      expect(await grpcStatusOf(one, 'txn', { ops: [{ verb: 'UNLOCK', key, session: 'none' }] })).toBe('OK');
      expect(await grpcStatusOf(one, 'delete', { key })).toBe('OK');
    }
  });

  test.each([
    ['', 'stale'],
    ['?passing', 'stale'],
    ['?leader', 'leader'],
    ['?consistent', 'consistent'],
  ])('discovery_max_stale makes a read with "%s" %s', async (query, consistency) => {
    const { headers } = await ask(agent, `GET /health/ingress/web${query}`);
    expect(headers['x-consul-effective-consistency']).toBe(consistency);
  });
});

test('rpc_rate limits forwarded requests and calls of gRPC, except cached reads', async () => {
  const agent = await startClient('limits { rpc_rate = 0.001 rpc_max_burst = 200 }');
  for (let sent = 0; sent < 200; sent++) await ask(agent, 'GET /session/list');
  expect(await ask(agent, 'GET /session/list')).toMatchObject({ status: 429, text: 'RPC rate limit exceeded' });
  for (const method of ['put', 'get', 'history'])
    expect(await grpcStatusOf(agent, method, { key: 'a' })).toBe('RESOURCE_EXHAUSTED');
  expect(await statusOf(agent, 'GET /health/ingress/web?cached')).toBe(200);
  const { Counters } = JSON.parse((await ask(agent, 'GET /agent/metrics')).text);
  expect(Counters.find(({ Name }) => Name === 'tribune_catalog_api_server_requests_total').Count).toBe(200);
});
