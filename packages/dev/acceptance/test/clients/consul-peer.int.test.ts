import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { AgentProcess, Child, eventually, freePort, textOf, TRIBUNE } from '@tribune/testkit';
import { describeClient, isInstalled, RunningClient } from '../../src/client-program';
import { AnsweringService } from '../../src/mesh/answering-service';
import { Requests } from '../../src/mesh/requests';

/** 1.14 or later. No registry has one, so it must be named. */
const CONSUL = process.env.CONSUL_BINARY ?? 'consul-1.14';
const ENVOY = process.env.ENVOY_BINARY ?? 'envoy';
/** Busy machines start proxies slowly, and Envoy leaves out for half a minute what did not answer at first. */
const MESH_MS = 90_000;
const OTHER = 'other';

interface Peering {
  readonly State: string;
}

/** A server has no certificate in its first seconds. */
function shakesHands(port: number): Promise<boolean> {
  const socket = connect({ host: '127.0.0.1', port, ALPNProtocols: ['h2'], rejectUnauthorized: false });
  return once(socket, 'secureConnect')
    .then(() => true)
    .finally(() => socket.destroy());
}

/** A cluster of one server, of either product. Each calls the other one `other`, and exports `web` and `api` to it. */
class Cluster {
  private readonly programs: { stop(signal?: NodeJS.Signals): Promise<void> }[] = [];
  private readonly services: AnsweringService[] = [];

  private constructor(
    readonly isConsul: boolean,
    readonly agent: AgentProcess,
    private readonly grpc: number,
  ) {}

  static async start(isConsul: boolean): Promise<Cluster> {
    const name = isConsul ? 'consul' : 'tribune';
    const ports = await AgentProcess.choosePorts();
    const grpcTls = { grpc_tls: await freePort() };
    const server = { server: true, bootstrap_expect: 1, datacenter: name, connect: { enabled: true } };
    const agent = await AgentProcess.create(name, { ...server, ports: { ...ports, ...grpcTls } }, ports);
    const cluster = new Cluster(isConsul, agent, ports.grpc);
    if (isConsul) cluster.run('agent', `-config-file=${join(agent.folder, 'agent.json')}`);
    else agent.start();
    await eventually('a leader', async () => (await agent.http.json<string>('/v1/status/leader')) !== '');
    await eventually('a certificate for peers', () => shakesHands(grpcTls.grpc_tls));
    const Services = ['web', 'api'].map((Name) => ({ Name, Consumers: [{ Peer: OTHER }] }));
    await agent.http.put('/v1/config', { Kind: 'exported-services', Name: 'default', Services });
    await cluster.setHealth('passing');
    return cluster;
  }

  /** Runs the command of its product until the end. */
  run(...args: readonly string[]): void {
    const addresses = {
      CONSUL_HTTP_ADDR: `127.0.0.1:${this.agent.ports.http}`,
      CONSUL_GRPC_ADDR: `http://127.0.0.1:${this.grpc}`,
    };
    const environment = { ...addresses, CHECKPOINT_DISABLE: '1' };
    this.programs.push(
      this.isConsul
        ? new RunningClient(CONSUL, args, { environment })
        : new Child(args.join(' '), [TRIBUNE, ...args], environment),
    );
  }

  async setHealth(Status: string): Promise<void> {
    const Check = { CheckID: 'web', Name: 'web', ServiceID: 'web', Status };
    const Service = { Service: 'web', Port: 80 };
    await this.agent.http.put('/v1/catalog/register', { Node: 'elsewhere', Address: '192.0.2.1', Service, Check });
  }

  /** Instances of `web` in the other cluster, as this one sees them. */
  async healthy(): Promise<number> {
    return (await this.agent.http.json<unknown[]>(`/v1/health/service/web?passing&peer=${OTHER}`)).length;
  }

  async resolved(): Promise<readonly string[]> {
    const resolver = new Resolver();
    resolver.setServers([`127.0.0.1:${this.agent.ports.dns}`]);
    return resolver.resolve4(`web.service.${OTHER}.peer.consul`).catch(() => []);
  }

  async state(): Promise<string | undefined> {
    return (await this.agent.http.json<Peering[]>('/v1/peerings'))[0]?.State;
  }

  /** Uses a peering token of another cluster. */
  async join({ agent }: Cluster): Promise<void> {
    const post = async (one: AgentProcess, path: string, body: object): Promise<object> => {
      const answer = await one.http.send('POST', `/v1/peering/${path}`, JSON.stringify({ PeerName: OTHER, ...body }));
      return JSON.parse(textOf(`POST ${path}`, answer)) as object;
    };
    await post(this.agent, 'establish', await post(agent, 'token', {}));
  }

  async leave(): Promise<void> {
    await this.agent.http.send('DELETE', `/v1/peering/${OTHER}`);
    await eventually('the end', async () => (await this.state()) === undefined);
  }

  /** Starts `api` with a sidecar that leads to the same service in the other cluster, and a mesh gateway. Returns the port of the upstream. */
  async startMesh(): Promise<number> {
    const service = await AnsweringService.start(this.agent.name);
    this.services.push(service);
    const [upstream, sidecar, gateway] = [await freePort(), await freePort(), await freePort()];
    const Upstreams = [{ DestinationName: 'api', DestinationPeer: OTHER, LocalBindPort: upstream }];
    await this.agent.http.put('/v1/agent/service/register', {
      ...{ Name: 'api', Address: '127.0.0.1', Port: service.port },
      Connect: { SidecarService: { Port: sidecar, Proxy: { Upstreams } } },
    });
    await this.allow('allow');
    const registration = ['-register', '-service=gateway', `-address=127.0.0.1:${gateway}`];
    for (const proxy of [['-sidecar-for=api'], ['-gateway=mesh', ...registration]]) {
      const version = this.isConsul ? ['-ignore-envoy-compatibility'] : [];
      const options = [`-envoy-binary=${ENVOY}`, `-admin-bind=127.0.0.1:${await freePort()}`, ...version];
      this.run('connect', 'envoy', ...proxy, ...options, '--', '--concurrency', '1', '--use-dynamic-base-id');
    }
    return upstream;
  }

  async allow(Action: 'allow' | 'deny'): Promise<void> {
    const Sources = [{ Name: '*', Peer: OTHER, Action }];
    await this.agent.http.put('/v1/config', { Kind: 'service-intentions', Name: 'api', Sources });
  }

  async stop(): Promise<void> {
    for (const service of this.services) service.stop();
    await Promise.all(this.programs.map((program) => program.stop('SIGTERM')));
    await this.agent.dispose();
  }
}

/** By a connection of its own: with Consul, those that are open stay allowed. */
async function answerAt(port: number): Promise<string> {
  const client = new Requests(port);
  try {
    return await client.one();
  } finally {
    client.close();
  }
}

describeClient('a peered cluster of Consul', [CONSUL], () => {
  let consul: Cluster;
  let tribune: Cluster;
  beforeAll(async () => {
    [consul, tribune] = await Promise.all([Cluster.start(true), Cluster.start(false)]);
  });
  afterAll(() => Promise.all([consul, tribune].map((cluster) => cluster?.stop())));

  test.each(['consul', 'tribune'])('by a token of %s, both find the services of the other', async (acceptor) => {
    const [made, used] = acceptor === 'consul' ? [consul, tribune] : [tribune, consul];
    await used.join(made);
    const both = async (what: string, isSo: (cluster: Cluster) => Promise<boolean>): Promise<void> => {
      for (const cluster of [made, used]) await eventually(`${what} of ${cluster.agent.name}`, () => isSo(cluster));
    };
    await both('the instance', async (cluster) => (await cluster.healthy()) === 1);
    await both('the name', async (cluster) => (await cluster.resolved())[0] === '192.0.2.1');
    await both('the state', async (cluster) => (await cluster.state()) === 'ACTIVE');
    for (const cluster of [made, used]) await cluster.setHealth('critical');
    await both('the failure', async (cluster) => (await cluster.healthy()) === 0);
    for (const cluster of [made, used]) await cluster.setHealth('passing');
    await made.leave();
    await eventually('the news', async () => (await used.state()) === 'TERMINATED');
    expect(await used.healthy()).toBe(0);
    await used.leave();
  });

  const withEnvoy = isInstalled(ENVOY) ? test : test.skip;
  withEnvoy('services of both meshes call each other, if their intentions allow it', async () => {
    const calls = { consul: await tribune.startMesh(), tribune: await consul.startMesh() };
    await tribune.join(consul);
    for (const [name, port] of Object.entries(calls))
      await eventually(`an answer of ${name}`, async () => (await answerAt(port)) === name, MESH_MS);
    for (const cluster of [consul, tribune]) await cluster.allow('deny');
    for (const [name, port] of Object.entries(calls))
      await eventually(`a refusal by ${name}`, async () => (await answerAt(port)) !== name, MESH_MS);
  });
});
