import { spawn, type ChildProcess } from 'node:child_process';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ConsulClient } from '@tribune/consul-rpc/testing';
import { AgentProcess, AS_OPERATOR, TOKENS, eventually, freePort, onLinux, onPosix } from '@tribune/testkit';

// These start what users start, so they need the build: `npm run build` (which `npm test` does first).
const TRIBUNE = join(__dirname, '../../../../dist/tribune.js');
const WEB = JSON.stringify({ Name: 'web', Port: 8080, Check: { TTL: '1h', Status: 'passing' } });

let folder: string;
let running: ChildProcess[] = [];
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'processes-'))));
afterEach(async () => {
  for (const child of running.splice(0).reverse()) await ended(child, 'SIGTERM');
  rmSync(folder, { recursive: true, force: true });
});

function run(...argv: string[]): ChildProcess {
  const child = spawn(process.execPath, argv, { stdio: ['ignore', 'ignore', 'inherit'] });
  running.push(child);
  return child;
}

async function ended(child: ChildProcess, signal: NodeJS.Signals): Promise<number | null> {
  if (child.exitCode === null && child.signalCode === null) {
    const exit = once(child, 'exit');
    child.kill(signal);
    await exit;
  }
  return child.exitCode;
}

/** Registers a service and finds it again by HTTP and by DNS. */
async function mainJob(http: number, dns: number): Promise<void> {
  const base = `http://127.0.0.1:${http}`;
  await eventually('the health runner', async () => (await fetch(`${base}/v1/agent/services`)).ok || undefined);
  expect((await fetch(`${base}/v1/agent/service/register`, { method: 'PUT', body: WEB })).status).toBe(200);
  await eventually('the instance by HTTP', async () => {
    const rows = (await (await fetch(`${base}/v1/health/service/web?passing`)).json()) as unknown[];
    return rows.length === 1 || undefined;
  });
  await found(dns);
}

async function found(dns: number): Promise<void> {
  const resolver = new Resolver({ timeout: 1000, tries: 1 });
  resolver.setServers([`127.0.0.1:${dns}`]);
  const records = await eventually('the instance by DNS', () => resolver.resolveSrv('web.service.consul'));
  expect(records).toMatchObject([{ port: 8080 }]);
}

async function ttlOf(dns: number): Promise<number | undefined> {
  const resolver = new Resolver({ timeout: 1000, tries: 10 });
  resolver.setServers([`127.0.0.1:${dns}`]);
  return (await resolver.resolve4('web.service.consul', { ttl: true }))[0]?.ttl;
}

onLinux('/proc').test(
  'with layout = processes, an agent works, survives killed services, and stops in order',
  async () => {
    const [http, grpc, dns, lan, wan, server] = await Promise.all(Array.from({ length: 6 }, () => freePort()));
    const flags = {
      'http-port': http,
      'grpc-port': grpc,
      'dns-port': dns,
      'serf-lan-port': lan,
      'serf-wan-port': wan,
      'server-port': server,
    };
    const argv = Object.entries(flags).map(([name, port]) => `-${name}=${port}`);
    const file = join(folder, 'services.json');
    const define = (name: string, ttl: string, http_max_conns_per_client = 200): void =>
      writeFileSync(
        file,
        JSON.stringify({
          service: { name, port: 9 },
          node_meta: { of: 'a,b' },
          limits: { kv_max_value_size: 100, http_max_conns_per_client },
          enable_debug: ttl === '7s',
          dns_config: { service_ttl: { '*': ttl } },
        }),
      );
    define('first', '5s');
    const agent = run(TRIBUNE, 'agent', '-dev', '-layout=processes', `-config-file=${file}`, ...argv);
    await mainJob(http!, dns!);
    const names = async (): Promise<string[]> =>
      Object.keys(
        (await (await fetch(`http://127.0.0.1:${http}/v1/catalog/services?node-meta=of:a,b`)).json()) as object,
      );
    const consul = await ConsulClient.connect(server!);
    expect((await consul.call('Catalog.ListServices', {})).body).toMatchObject({ Services: { web: [] } });
    consul.close();
    await eventually('the service of a file', async () => (await names()).includes('first') || undefined);
    const { DebugConfig } = (await (await fetch(`http://127.0.0.1:${http}/v1/agent/self`)).json()) as {
      DebugConfig: object;
    };
    expect(DebugConfig).toMatchObject({ Layout: 'processes', KVMaxValueSize: 100 });
    const tooLong = { method: 'PUT', body: 'x'.repeat(101) };
    expect((await fetch(`http://127.0.0.1:${http}/v1/kv/long`, tooLong)).status).toBe(413);
    define('second', '7s');
    const reload = await fetch(`http://127.0.0.1:${http}/v1/agent/reload`, { method: 'PUT' });
    expect(await reload.text()).toBe('');
    expect(reload.status).toBe(200);
    await eventually('the TTL of the changed file', async () => ((await ttlOf(dns!)) === 7 ? true : undefined));
    // Settings of other pieces are in force, too.
    expect((await fetch(`http://127.0.0.1:${http}/debug/pprof/cmdline`)).status).toBe(200);
    process.kill(childOf(agent.pid!, 'health-runner'), 'SIGKILL');
    await eventually('the service of the changed file', async () => {
      const all = await names();
      return (all.includes('second') && !all.includes('first')) || undefined;
    });
    for (const component of ['dns-gateway', 'catalog-api']) process.kill(childOf(agent.pid!, component), 'SIGKILL');
    await eventually(
      'HTTP again',
      async () => (await fetch(`http://127.0.0.1:${http}/v1/status/leader`)).ok || undefined,
    );
    await found(dns!);
    expect(await ended(agent, 'SIGINT')).toBe(0);
    await expect(fetch(`http://127.0.0.1:${http}/v1/status/leader`)).rejects.toThrow();
  },
);

onPosix('workers').test('a reload leaves the workers a persisted token that was set through the API', async () => {
  const acl = { enabled: true, default_policy: 'deny', enable_token_persistence: true };
  const tokens = { initial_management: TOKENS.operator, default: TOKENS.operator };
  const settings = { server: true, bootstrap: true, layout: 'processes', acl: { ...acl, tokens } };
  const agent = await (await AgentProcess.create('worker-tokens', settings)).start().ready();
  const write = async (): Promise<number> => (await agent.http.send('PUT', '/v1/kv/a', 'b')).status;
  try {
    await eventually('a write with the default token', async () => (await write()) === 200);
    await agent.http.put('/v1/agent/token/default', { Token: TOKENS.dns }, AS_OPERATOR);
    await eventually('the replacement', async () => (await write()) === 403);
    await agent.http.put('/v1/agent/reload', '', AS_OPERATOR);
    expect(await write()).toBe(403);
  } finally {
    await agent.dispose();
  }
});

/** The process of a component, found as an operator would find it. */
function childOf(parent: number, component: string): number {
  const children = readFileSync(`/proc/${parent}/task/${parent}/children`, 'utf8').trim().split(/\s+/).map(Number);
  return children.find((pid) => commandOf(pid).includes(`piece.js\0${component}`))!;
}

/** Empty for a process that ended since its parent was asked: one killed a moment ago is among the children until it is reaped. */
function commandOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8');
  } catch (error) {
    if (['ENOENT', 'ESRCH'].includes((error as NodeJS.ErrnoException).code ?? '')) return '';
    throw error;
  }
}
