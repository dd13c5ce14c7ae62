import { Resolver } from 'node:dns/promises';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, freePorts, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { debianProgram, describeClient, RunningClient } from '../../src/client-program';

const QUESTIONS = [
  ['web.service.consul', 'A'],
  ['web.service.consul', 'SRV'],
  ['_web._tcp.service.dc1.consul', 'SRV'],
  ['v2.web.service.consul', 'A'],
  ['s1.node.consul', 'A'],
  ['s1.node.consul', 'TXT'],
  ['consul.service.consul', 'A'],
  ['web.service.consul', 'AAAA'],
  ['absent.service.consul', 'A'],
] as const;

const folder = mkdtempSync(join(tmpdir(), 'tribune-forwarder-'));
let cluster: ProcessCluster;
let forwarder: RunningClient | undefined;

beforeAll(async () => {
  cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0 });
  const { http } = cluster.servers[0]!;
  for (const ID of ['a', 'b'])
    await http.put('/v1/agent/service/register', { ID, Name: 'web', Tags: ['v2'], Address: '10.0.0.7', Port: 80 });
  await eventually('the services', async () => (await http.json<unknown[]>('/v1/health/service/web')).length === 2);
});
afterEach(() => forwarder?.stop());
afterAll(async () => {
  await cluster.dispose();
  rmSync(folder, { recursive: true });
});

/** Answers or error codes, in an order that does not depend on Consul's shuffling. */
async function ask(port: number): Promise<unknown[]> {
  const resolver = new Resolver({ timeout: 5_000 });
  resolver.setServers([`127.0.0.1:${port}`]);
  const answer = async ([name, type]: readonly [string, string]): Promise<unknown> => {
    const records = await resolver.resolve(name, type).catch(({ code }: { code: string }) => code);
    return Array.isArray(records) ? records.map((record) => JSON.stringify(record)).sort() : records;
  };
  return Promise.all(QUESTIONS.map(answer));
}

async function forwardsAll(port: number): Promise<void> {
  const { dns } = cluster.servers[1]!.ports;
  const direct = await ask(dns);
  expect(direct[0]).toEqual(['"10.0.0.7"']);
  const same = async (): Promise<boolean> => JSON.stringify(await ask(port)) === JSON.stringify(direct);
  await eventually('the same answers', same, 30_000).catch(() => undefined);
  expect(await ask(port)).toEqual(direct);
}

describeClient('dnsmasq (Debian)', ['dnsmasq', 'apt-get'], () => {
  test('forwards the domain', async () => {
    const environment = await debianProgram('dnsmasq', 'dnsmasq-base');
    const [port] = await freePorts(1);
    const agent = `--server=/consul/127.0.0.1#${cluster.servers[1]!.ports.dns}`;
    const alone = ['--keep-in-foreground', '--conf-file=/dev/null', '--no-resolv', '--no-hosts', '--pid-file'];
    const listener = ['--listen-address=127.0.0.1', '--bind-interfaces', `--port=${port}`, '--user=', '--group='];
    forwarder = new RunningClient('dnsmasq', [...alone, ...listener, agent], { environment });
    await forwardsAll(port!);
  });
});

describeClient('unbound (Debian)', ['unbound', 'apt-get'], () => {
  test('forwards the domain', async () => {
    const environment = await debianProgram('unbound');
    const [port] = await freePorts(1);
    const server = `server:
  interface: 127.0.0.1@${port}
  do-not-query-localhost: no
  domain-insecure: "consul"
  directory: "${folder}"
  chroot: ""
  username: ""
  pidfile: ""
  use-syslog: no
remote-control:
  control-enable: no
forward-zone:
  name: "consul"
  forward-addr: 127.0.0.1@${cluster.servers[1]!.ports.dns}
`;
    writeFileSync(join(folder, 'unbound.conf'), server);
    forwarder = new RunningClient('unbound', ['-d', '-c', join(folder, 'unbound.conf')], { environment });
    await forwardsAll(port!);
  });
});
