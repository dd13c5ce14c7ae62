import { execFileSync } from 'node:child_process';
import { AgentProcess, Child, eventually, freePort, TRIBUNE } from '@tribune/testkit';
import { NamespaceLinks } from '../../src/links/namespace-links';
import { envoyCommand } from '../../src/mesh/envoy';

const hasTools = (): boolean => {
  try {
    return process.getuid?.() === 0 && execFileSync('iptables', ['--version']).length > 0;
  } catch {
    return false;
  }
};
/** Network namespaces and rules of the kernel need root. */
const withRules = hasTools() ? describe : describe.skip;

const SERVICE = `const [name, port] = process.argv.slice(1);
require('http').createServer((_, response) => response.end(name)).listen(port, '127.0.0.1');`;

/** As another user than Envoy, whose connections are left alone. Prints the answer of the service with a name in DNS. */
const CLIENT = `const [name, server] = process.argv.slice(1);
process.setgid(65534);
process.setuid(65534);
const resolver = new (require('dns').promises.Resolver)({ timeout: 1000, tries: 1 });
resolver.setServers([server]);
resolver.resolve4(name).then(async ([address]) => {
  const response = await fetch('http://' + address, { signal: AbortSignal.timeout(2000) });
  console.log(address + ' ' + (await response.text()));
});`;

/** `web` in the cluster `west` connects to virtual addresses, and knows nothing of its proxy. */
withRules('a transparent proxy', () => {
  const agents: AgentProcess[] = [];
  const children: Child[] = [];
  let links: NamespaceLinks;
  const start = (name: string, argv: readonly string[], environment = {}): Child => {
    const child = new Child(name, argv, environment, links.place(0).prefix);
    children.push(child);
    return child;
  };

  async function startAgent(datacenter: string, firstSidecar: number): Promise<AgentProcess> {
    const ports = await AgentProcess.choosePorts();
    const { bind, prefix } = links.place(0);
    const configuration = {
      ...{ datacenter, server: true, bootstrap: true, connect: { enabled: true }, client_addr: bind },
      addresses: { grpc: '127.0.0.1' },
      ports: { ...ports, sidecar_min_port: firstSidecar },
    };
    const agent = await AgentProcess.create(datacenter, configuration, ports, prefix);
    agents.push(agent);
    return agent.start().ready();
  }

  async function startEnvoy(agent: AgentProcess, name: string, flags: readonly string[]): Promise<void> {
    const environment = { CONSUL_HTTP_ADDR: `${agent.host}:${agent.ports.http}` };
    start(name, envoyCommand(flags, await freePort()), environment);
  }

  async function addService(agent: AgentProcess, name: string): Promise<void> {
    const [main, admin] = [await freePort(), await freePort()];
    start(name, ['-e', SERVICE, name, `${main}`]);
    start(`${name} admin`, ['-e', SERVICE, `admin of ${name}`, `${admin}`]);
    const Ports = [
      { Name: 'main', Port: main, Default: true },
      { Name: 'admin', Port: admin },
    ];
    const SidecarService = { Checks: [{ Name: 'Its service', AliasService: name }], Proxy: { Mode: 'transparent' } };
    await agent.http.put('/v1/agent/service/register', {
      ...{ Name: name, Address: '127.0.0.1', Ports, Connect: { SidecarService } },
    });
    await startEnvoy(agent, `sidecar of ${name}`, ['-sidecar-for', name]);
  }

  async function peer(east: AgentProcess, west: AgentProcess): Promise<void> {
    const Services = [{ Name: 'api', Consumers: [{ Peer: 'west' }] }];
    await east.http.put('/v1/config', { Kind: 'exported-services', Name: 'default', Services });
    await east.http.put('/v1/config', {
      ...{ Kind: 'service-intentions', Name: 'api' },
      Sources: [{ Name: 'web', Peer: 'west', Action: 'allow' }],
    });
    const address = `127.0.0.1:${await freePort()}`;
    const gateway = ['-gateway', 'mesh', '-register', '-service', 'mesh-gateway', '-address', address];
    await startEnvoy(east, 'mesh gateway', gateway);
    const made = await east.http.send('POST', '/v1/peering/token', JSON.stringify({ PeerName: 'west' }));
    const token = JSON.parse(made.text) as object;
    const body = JSON.stringify({ PeerName: 'east', ...token });
    expect(await west.http.send('POST', '/v1/peering/establish', body)).toMatchObject({ status: 200 });
  }

  /** All connections of the namespace go through the sidecar of `web`, except those of root. */
  function redirect(west: AgentProcess): void {
    const [command, ...prefix] = links.place(0).prefix;
    const environment = { ...process.env, CONSUL_HTTP_ADDR: `${west.host}:${west.ports.http}` };
    const run = (...argv: readonly string[]): Buffer =>
      execFileSync(command!, [...prefix, ...argv], { env: environment, stdio: 'pipe' });
    run('ip', 'route', 'add', '240.0.0.0/4', 'dev', 'eth0');
    const apis = agents.flatMap(({ ports }) => ['-exclude-inbound-port', `${ports.http}`]);
    const proxy = ['-proxy-id', 'web-sidecar-proxy', '-proxy-uid', '0'];
    run(process.execPath, TRIBUNE, 'connect', 'redirect-traffic', ...proxy, ...apis);
  }

  async function answers({ host, ports }: AgentProcess, name: string, wanted: RegExp): Promise<void> {
    let last = '';
    const asks = async (): Promise<boolean> => {
      const client = new Child('client', ['-e', CLIENT, name, `${host}:${ports.dns}`], {}, links.place(0).prefix);
      await client.ended;
      last = client.output;
      return wanted.test(last);
    };
    await eventually(`the answer of ${name}`, asks).catch(({ message }: Error) => {
      const logs = [...agents.map((agent) => agent.process), ...children];
      const shown = logs.map((one) => `${one.name}:\n${one.output.slice(-2_000)}`);
      throw new Error(`${message}, but ${last}\n${shown.join('\n')}`);
    });
  }

  beforeAll(() => void (links = new NamespaceLinks(1)));
  afterAll(async () => {
    await Promise.all(children.map((child) => child.stop()));
    await Promise.all(agents.map((agent) => agent.dispose()));
    await links.close();
  });

  it('reaches services of its own cluster and of a peered one', async () => {
    const east = await startAgent('east', 21_000);
    const west = await startAgent('west', 21_100);
    await Promise.all([addService(east, 'api'), addService(west, 'web'), addService(west, 'db'), peer(east, west)]);
    redirect(west);
    await answers(west, 'db.virtual.consul', /^240\.[\d.]+ db$/m);
    await west.http.put('/v1/config', { Kind: 'service-defaults', Name: 'db:admin', Protocol: 'tcp' });
    await answers(west, 'admin.db.virtual.consul', /^240\.[\d.]+ admin of db$/m);
    await answers(west, 'api.virtual.east.consul', /^240\.[\d.]+ api$/m);
  });
});
