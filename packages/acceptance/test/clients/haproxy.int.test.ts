import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, freePorts, HttpClient, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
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
