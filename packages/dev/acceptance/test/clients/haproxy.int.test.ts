import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  AS_OPERATOR,
  eventually,
  freePorts,
  HttpClient,
  ProcessCluster,
  AgentProcess,
  freePort,
  ROOT,
  UNSECURED,
  UNVARIED,
} from '@tribune/testkit';
import { debianProgram, describeClient, RunningClient } from '../../src/client-program';

const configuration = (port: number, dns: number): string => `
defaults
  mode http
  timeout connect 5s
  timeout client 30s
  timeout server 30s
resolvers consul
  nameserver agent 127.0.0.1:${dns}
  accepted_payload_size 8192
  timeout resolve 200ms
  hold valid 200ms
  hold obsolete 200ms
frontend all
  bind 127.0.0.1:${port}
  default_backend web
backend web
  balance roundrobin
  server-template web 4 _web._tcp.service.consul resolvers consul resolve-opts allow-dup-ip init-addr none
`;

describeClient('HAProxy (Debian)', ['haproxy', 'apt-get'], () => {
  const folder = mkdtempSync(join(tmpdir(), 'tribune-haproxy-'));
  const backends: Server[] = [];
  let cluster: ProcessCluster;
  let haproxy: RunningClient;
  let http: HttpClient;

  beforeAll(async () => {
    cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0 });
  });
  afterAll(async () => {
    http?.close();
    await haproxy?.stop();
    for (const backend of backends) backend.close();
    await cluster.dispose();
    rmSync(folder, { recursive: true });
  });

  /** An instance of `web` that answers with its name. */
  async function register(name: string, port: number): Promise<void> {
    backends.push(createServer((_, response) => response.end(name)).listen(port, '127.0.0.1'));
    const check = { TTL: '10m', Status: 'passing' };
    const service = { ID: name, Name: 'web', Address: '127.0.0.1', Port: port, Check: check };
    await cluster.servers[0]!.http.put('/v1/agent/service/register', service);
  }

  /** Whether four requests in turn reach exactly these instances. */
  const reaches = (...names: readonly string[]): Promise<unknown> =>
    eventually(`requests reach ${names}`, async () => {
      const answers: string[] = [];
      for (let i = 0; i < 4; i += 1) answers.push((await http.send('GET', '/')).text);
      return String([...new Set(answers)].sort()) === String(names);
    });

  test('sends requests to the passing instances that SRV records name', async () => {
    const environment = await debianProgram('haproxy');
    const [port, one, two] = await freePorts(3);
    writeFileSync(join(folder, 'haproxy.cfg'), configuration(port!, cluster.servers[1]!.ports.dns));
    haproxy = new RunningClient('haproxy', ['-f', join(folder, 'haproxy.cfg')], { environment });
    http = new HttpClient(port!);
    await register('one', one!);
    await reaches('one');
    await register('two', two!);
    await reaches('one', 'two');
    await cluster.servers[0]!.http.put('/v1/agent/check/fail/service:one');
    await reaches('two');
  });
});

describeClient("HAProxy's health checks, as in the guide (Debian)", ['haproxy', 'apt-get'], () => {
  const TOKEN = '11111111-2222-3333-4444-555555555555';
  const guide = /```text\n(backend web\n.*?)```/s.exec(readFileSync(join(ROOT, 'docs/guides/monitor.md'), 'utf8'))![1]!;
  const backend = createServer((_, response) => response.end());
  let cluster: ProcessCluster;

  beforeAll(async () => {
    const portsOf = async () => ({ ...(await AgentProcess.choosePorts()), https: await freePort(), grpc_tls: -1 });
    cluster = await ProcessCluster.start({ servers: 1, clientAgents: 0, hasPublicTls: true, portsOf });
    const { http } = cluster.servers[0]!;
    await http.put('/v1/acl/policy', { Name: 'web', Rules: 'service "web" { policy = "read" }' }, AS_OPERATOR);
    await http.put('/v1/acl/token', { SecretID: TOKEN, Policies: [{ Name: 'web' }] }, AS_OPERATOR);
    await http.put('/v1/agent/service/register', { Name: 'web', Check: { TTL: '10m' } }, AS_OPERATOR);
  });
  afterAll(() => cluster.dispose());

  test.each(['', 'meth HEAD', 'meth GET'])('follow the status with the method "%s"', async (method) => {
    const agent = cluster.servers[0]!;
    const [port, own] = await freePorts(2);
    const text = guide
      .replace('send', `send ${method}`)
      .replace('10.0.0.21:80 check port 8501', `127.0.0.1:${own} check inter 100ms port ${agent.ports.https}`);
    writeFileSync(
      join(cluster.directory, 'haproxy.cfg'),
      `${configuration(port!, 53).replace(/resolvers.*(?=frontend)|backend web\n  balance.*/gs, '')}${text}`,
    );
    const environment = { ...(await debianProgram('haproxy')), TOKEN };
    backend.listen(own, '127.0.0.1');
    const haproxy = new RunningClient('haproxy', ['-f', 'haproxy.cfg'], { cwd: cluster.directory, environment });
    const http = new HttpClient(port!);
    try {
      for (const [verb, status] of [
        ['fail', 503],
        ['pass', 200],
        ['fail', 503],
      ] as const) {
        await agent.http.put(`/v1/agent/check/${verb}/service:web`, undefined, AS_OPERATOR);
        const hasStatus = async () => (await http.send('GET', '/')).status === status;
        await eventually(`status ${status}`, hasStatus, { details: () => haproxy.output });
      }
    } finally {
      http.close();
      await haproxy.stop();
      await new Promise((resolve) => backend.close(resolve));
    }
  });
});
