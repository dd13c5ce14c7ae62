import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Child, freePort, HttpClient, onLinux, ROOT } from '@tribune/testkit';
import { call, plainClient, servicesAt } from '../src/plain-grpc';

// The bundle (`dist/` at the top, created by `npm run build`) outside of the repository: it must contain everything it
// needs.
let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'bundle-'));
  const filter = (path: string): boolean => path !== join(ROOT, 'dist/packages');
  cpSync(join(ROOT, 'dist'), join(folder, 'dist'), { recursive: true, filter });
  // An agent without cloud auto-join must not load its code.
  rmSync(join(folder, 'dist/part-cloud.js'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

interface Started {
  readonly agent: Child;
  readonly http: HttpClient;
  readonly grpcPort: number;
}

async function startAgent(flags: readonly string[], environment: Record<string, string> = {}): Promise<Started> {
  const names = ['http-port', 'grpc-port', 'dns-port', 'serf-lan-port', 'serf-wan-port', 'server-port'];
  const ports = await Promise.all(names.map(() => freePort()));
  const listeners = names.map((name, i) => `-${name}=${ports[i]}`);
  const data = ['-server', '-bootstrap-expect=1', `-data-dir=${mkdtempSync(join(folder, 'data-'))}`, '-bind=127.0.0.1'];
  const program = join(folder, 'dist/tribune.js');
  return {
    agent: new Child('agent', [program, 'agent', ...data, ...listeners, ...flags], {
      NODE_PATH: '',
      NOTIFY_SOCKET: join(folder, 'nobody'),
      ...environment,
    }),
    http: new HttpClient(ports[0]!),
    grpcPort: ports[1]!,
  };
}

onLinux('/proc').test.each(['inline', 'processes'])(
  'a copy of the bundle runs an agent (layout %s)',
  async (layout) => {
    const { agent, http, grpcPort } = await startAgent([`-layout=${layout}`]);
    await agent.prints(/agent running/);
    await http.serves();
    expect(await http.put('/v1/kv/key', 'value')).toBe('true');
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
  },
);

onLinux('its C library').test.each(['joined', 'started'])(
  'a copy of the bundle notifies systemd when it has %s',
  async (event) => {
    const port = await freePort();
    const join = event === 'joined' ? [`-serf-lan-port=${port}`, `-retry-join=127.0.0.1:${port}`] : [];
    const { agent } = await startAgent(join, { TRIBUNE_NOTIFY: event });
    // The call reached libc, which reports ENOENT.
    await agent.prints(/systemd notification failed: reason="cannot send to .*nobody: ENOENT"/);
    agent.signal('SIGTERM');
    expect(await agent.ended).toEqual({ code: 0, signal: null });
  },
);

test('an agent that is still starting its processes stops at once', async () => {
  // One of them never finishes its start.
  const hang = join(folder, 'hang.cjs');
  writeFileSync(
    hang,
    `if (process.argv[2] === 'dns-gateway') Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);`,
  );
  const { agent } = await startAgent(['-layout=processes'], { NODE_OPTIONS: `--require=${JSON.stringify(hang)}` });
  await agent.prints(/gossip is ready/);
  agent.signal('SIGTERM');
  expect(await agent.ended).toEqual({ code: 0, signal: null });
  expect(agent.output).not.toContain('agent running');
});

test('a command that uses plain HTTP does not load TLS', async () => {
  const report = join(folder, 'report.cjs');
  writeFileSync(report, `process.on('exit', () => console.log(process.moduleLoadList.join('\\n')));`);
  const argv = [join(folder, 'dist/tribune.js'), 'members', `-http-addr=127.0.0.1:${await freePort()}`];
  const command = new Child('members', [`--require=${report}`, ...argv]);
  await command.ended;
  expect(command.output.match(/^NativeModule (http|tls)$/gm)).toEqual(['NativeModule http']);
});
