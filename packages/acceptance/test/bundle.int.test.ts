import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, freePort } from '@tribune/testkit';
import { Child, ROOT } from '../src/child';
import { call, plainClient, servicesAt } from '../src/plain-grpc';

// The bundle (`dist/` at the top, created by `npm run build`) outside of the repository: it must contain everything it
// needs.
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bundle-'));
  const filter = (path: string): boolean => path !== join(ROOT, 'dist/packages');
  cpSync(join(ROOT, 'dist'), join(folder, 'dist'), { recursive: true, filter });
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

interface Started {
  readonly agent: Child;
  readonly address: string;
  readonly grpcPort: number;
}

async function startAgent(flags: readonly string[], environment: Record<string, string> = {}): Promise<Started> {
  const names = ['http-port', 'grpc-port', 'dns-port', 'serf-lan-port', 'serf-wan-port', 'server-port'];
  const ports = await Promise.all(names.map(() => freePort()));
  const listeners = names.map((name, i) => `-${name}=${ports[i]}`);
  const data = ['-server', '-bootstrap-expect=1', `-data-dir=${join(folder, 'data')}`, '-bind=127.0.0.1'];
  const program = join(folder, 'dist/tribune.js');
  return {
    agent: new Child('agent', [program, 'agent', ...data, ...listeners, ...flags], {
      NODE_PATH: '',
      NOTIFY_SOCKET: join(folder, 'nobody'),
      ...environment,
    }),
    address: `http://127.0.0.1:${ports[0]}`,
    grpcPort: ports[1]!,
  };
}

test.each(['inline', 'processes'])('a copy of the bundle runs an agent (layout %s)', async (layout) => {
  // An agent without cloud auto-join must not load its code.
  rmSync(join(folder, 'dist/part-cloud.js'));
  const { agent, address, grpcPort } = await startAgent([`-layout=${layout}`]);
  await eventually('a write', async () => {
    const answer = await fetch(`${address}/v1/kv/key`, { method: 'PUT', body: 'value' });
    return (await answer.text()).trim() === 'true' || undefined;
  });
  await agent.prints(/agent running/);
  expect(await servicesAt(grpcPort)).toEqual(
    expect.arrayContaining(['tribune.kv.v1.KV', 'hashicorp.consul.dns.DNSService']),
  );
  const dns = plainClient('hashicorp/consul/dns/dns.proto', 'hashicorp.consul.dns.DNSService', grpcPort);
  // Without a question: FORMERR.
  const query = { msg: Buffer.alloc(12), protocol: 'PROTOCOL_UDP' };
  expect((await call<{ msg: Buffer }>(dns, 'query', query)).msg[3]! & 0xf).toBe(1);
  dns.close();
  // What pgrep and killall look for.
  expect(readFileSync(`/proc/${agent.pid}/comm`, 'utf8')).toBe('tribune\n');
  agent.signal('SIGTERM');
  expect(await agent.ended).toEqual({ code: 0, signal: null });
});

test.each(['joined', 'started'])('a copy of the bundle notifies systemd when it has %s', async (event) => {
  const port = await freePort();
  const join = event === 'joined' ? [`-serf-lan-port=${port}`, `-retry-join=127.0.0.1:${port}`] : [];
  const { agent } = await startAgent(join, { TRIBUNE_NOTIFY: event });
  // The call reached libc, which reports ENOENT.
  await agent.prints(/systemd notification failed: reason="cannot send to .*nobody: ENOENT"/);
  agent.signal('SIGTERM');
  expect(await agent.ended).toEqual({ code: 0, signal: null });
});

test('an agent that is still starting its processes stops at once', async () => {
  const { agent } = await startAgent(['-layout=processes']);
  await agent.prints(/gossip is ready/);
  agent.signal('SIGTERM');
  expect(await agent.ended).toEqual({ code: 0, signal: null });
  expect(agent.output).not.toContain('agent running');
});
