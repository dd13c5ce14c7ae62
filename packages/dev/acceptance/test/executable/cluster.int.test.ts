import { randomBytes, randomUUID } from 'node:crypto';
import { Resolver } from 'node:dns/promises';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Metadata } from '@grpc/grpc-js';
import { AgentProcess, Child, eventually } from '@tribune/testkit';
import { BareMachine } from '../../src/bare-machine';
import { executableFor } from '../../src/made-packages';
import { plainClient, servicesAt } from '../../src/plain-grpc';

const EXECUTABLE = executableFor(process.arch);
const TOKEN = randomUUID();
const work = mkdtempSync(join(tmpdir(), 'tribune-work-'));
const machine = new BareMachine(EXECUTABLE);
const agents = [];
let client;

const start = (agent) => agent.run('/bin/consul').surround({}, machine.prefix(agent.folder)).start();
const send = (agent, path, init = {}) =>
  fetch(`http://127.0.0.1:${agent.ports.http}${path}`, { ...init, headers: { 'X-Consul-Token': TOKEN } });
const put = async (agent, path, body) =>
  expect((await send(agent, path, { method: 'PUT', body: JSON.stringify(body) })).status).toBe(200);

async function serves(agent) {
  const isSettled = async () => !agent.isRunning || (await send(agent, '/v1/kv/none')).status === 404;
  const failure = await eventually(`${agent.name} serves`, isSettled).then(() => !agent.isRunning, String);
  if (failure) throw new Error(`${agent.name} does not serve:\n${agent.process.output}`);
}

async function consul(command, ...args) {
  const flags = [`-http-addr=127.0.0.1:${client.ports.http}`, `-token=${TOKEN}`];
  const child = new Child(
    'consul',
    ['/bin/consul', ...command.split(' '), ...flags, ...args],
    {},
    machine.prefix(work),
  );
  expect([(await child.ended).code, child.output]).toEqual([0, expect.any(String)]);
  return child.output;
}

beforeAll(async () => {
  for (const line of ['tls ca create', 'tls cert create -server'])
    execFileSync(EXECUTABLE, line.split(' '), { cwd: work, env: {} });
  for (const name of readdirSync(work)) machine.write(`/etc/${name}`, readFileSync(join(work, name)));
  const ports = await Promise.all([0, 1, 2, 3].map(() => AgentProcess.choosePorts()));
  const ca = { ca_file: '/etc/consul-agent-ca.pem', verify_outgoing: true };
  const own = { cert_file: '/etc/dc1-server-consul-0.pem', key_file: '/etc/dc1-server-consul-0-key.pem' };
  const acl = { enabled: true, default_policy: 'deny', tokens: { agent: TOKEN, dns: TOKEN } };
  const common = {
    encrypt: randomBytes(32).toString('base64'),
    retry_join: ports.slice(0, 3).map(({ serf_lan }) => `127.0.0.1:${serf_lan}`),
    retry_interval: '1s',
  };
  for (const [i, port] of ports.slice(0, 3).entries()) {
    const server = {
      server: true,
      bootstrap_expect: 3,
      ports: { ...port, grpc_tls: -1 },
      acl: { ...acl, tokens: { ...acl.tokens, initial_management: TOKEN } },
      auto_encrypt: { allow_tls: true },
      tls: { defaults: { ...ca, ...own }, internal_rpc: { verify_incoming: true, verify_server_hostname: true } },
      snapshot_agent: { token: TOKEN, snapshot: { interval: '1h' } },
    };
    agents.push(start(await AgentProcess.create(`s${i}`, { ...common, ...server }, port)));
  }
  for (const server of agents) await serves(server);
  const settings = {
    acl,
    ports: { ...ports[3], grpc_tls: -1, server: ports[0].server },
    auto_encrypt: { tls: true },
    tls: { defaults: ca },
    ui_config: { enabled: true },
    pieces: { 'catalog-api': { instances: 2 } },
  };
  agents.push((client = start(await AgentProcess.create('client', { ...common, ...settings }, ports[3]))));
  await serves(client);
}, 300_000);

afterAll(async () => {
  for (const agent of agents) await agent.dispose();
  machine.dispose();
  rmSync(work, { recursive: true });
});

test('keys are written through a client agent with two API processes, and only with a token', async () => {
  await consul('kv put', 'app/color', 'blue');
  expect(await consul('kv get', 'app/color')).toBe('blue\n');
  expect((await client.http.send('GET', '/v1/kv/app/color')).status).toBe(403);
  expect(readFileSync(`/proc/${client.process.pid}/comm`, 'utf8')).toBe('consul\n');
});

test('a service is found by DNS, and by a filter with a regular expression', async () => {
  await put(client, '/v1/agent/service/register', { Name: 'db', Address: '10.1.2.3', Port: 5432 });
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.1:${client.ports.dns}`]);
  expect(await eventually('the address', () => resolver.resolve4('db.service.consul'))).toEqual(['10.1.2.3']);
  const filter = encodeURIComponent('ServiceName matches "^d.+"');
  expect(await (await send(client, `/v1/catalog/service/db?filter=${filter}`)).json()).toHaveLength(1);
});

test('a worker thread checks values against a schema', async () => {
  const rule = { Kind: 'key-rules', Name: 'ports', Keys: 'ports/', Schema: { type: 'integer' } };
  await put(client, '/v1/config', rule);
  await put(client, '/v1/kv/ports/web', 80);
  const refused = await send(client, '/v1/kv/ports/web', { method: 'PUT', body: '"eighty"' });
  expect(await refused.text()).toContain('integer');
});

test('the web UI and gRPC reflection come from the file', async () => {
  const page = await (await send(client, '/ui/')).text();
  const script = await send(client, `/ui/${/assets\/[^"]+\.js/.exec(page)[0]}`);
  expect([script.status, (await script.text()).length > 100]).toEqual([200, true]);
  expect(await servicesAt(agents[0].ports.grpc)).toContain('tribune.kv.v1.KV');
});

test('nine proxies start an xDS worker, which sends them their clusters', async () => {
  const [server] = agents;
  await put(server, '/v1/agent/service/register', { Name: 'web', Port: 80, Connect: { SidecarService: {} } });
  const service = 'envoy.service.discovery.v3.AggregatedDiscoveryService';
  const grpc = plainClient('envoy/service/discovery/v3/ads.proto', service, server.ports.grpc);
  const metadata = new Metadata();
  metadata.set('x-consul-token', TOKEN);
  const streams = [];
  const clusters = () =>
    new Promise((resolve, reject) => {
      const stream = grpc.deltaAggregatedResources(metadata).on('error', reject);
      streams.push(stream.on('data', ({ resources }) => resolve(resources.map(({ name }) => name))));
      const typeUrl = 'type.googleapis.com/envoy.config.cluster.v3.Cluster';
      stream.write({ node: { id: 'web-sidecar-proxy', cluster: 'web' }, typeUrl });
    });
  try {
    for (let proxy = 0; proxy < 9; proxy++) await eventually('clusters', clusters);
    await server.process.prints(/xds started/);
    expect(await eventually('clusters from the worker', clusters)).toEqual(['local_app']);
  } finally {
    for (const stream of streams) stream.cancel();
    grpc.close();
  }
});

test('snapshots are saved by a schedule and by the command, and restored', async () => {
  await eventually('a scheduled snapshot', async () => agents.some((one) => /Saved snapshot/.test(one.process.output)));
  await put(client, '/v1/kv/saved', 1);
  await consul('snapshot save', join(work, 'backup.snap'));
  await put(client, '/v1/kv/saved', 2);
  await consul('snapshot restore', join(work, 'backup.snap'));
  expect(await consul('kv get', 'saved')).toBe('1\n');
});

test('the data is there after all servers are killed, and they restart within a memory limit', async () => {
  await put(client, '/v1/kv/lasting', 7);
  const servers = agents.slice(0, 3);
  for (const server of servers) await server.kill();
  machine.stateMemoryLimit(300 * 2 ** 20);
  for (const server of servers) start(server);
  for (const agent of agents) await serves(agent);
  expect(await consul('kv get', 'lasting')).toBe('7\n');
  expect(readFileSync(`/proc/${servers[0].process.pid}/environ`, 'utf8')).toContain('--max-old-space-size=180');
  expect(readFileSync(`/proc/${servers[0].process.pid}/comm`, 'utf8')).toBe('consul\n');
}, 300_000);
