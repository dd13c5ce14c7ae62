import { eventually, freePort, type AgentProcess } from '@tribune/testkit';
import { AnsweringService } from '../mesh/answering-service';
import { ask, tokenWith, type Clusters } from './clusters';
import { EnvoyProcess } from './envoy-process';
import { Route } from './route';

const READS = 'service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }';
const writes = (service: string): string => `service "${service}" { policy = "write" }`;
const LOCAL_GATEWAY = { Mode: 'local' };

/**
 * Sidecars and the four kinds of gateway. Every kind has the service `spare` in its configuration, whose entries the search changes.
 * It also changes the intentions and upstreams of `db`. No entry concerns the other services.
 */
export class Topology {
  readonly proxies: EnvoyProcess[] = [];
  /** These must work unless one of their proxies restarts. */
  readonly routes: Route[] = [];
  toDb!: Route;
  private readonly services: AnsweringService[] = [];
  private readonly ports = new Map<string, number>();

  constructor(
    private readonly clusters: Clusters,
    private readonly envoy: string,
  ) {}

  async start(): Promise<void> {
    const { client, secondary, peer } = this.clusters;
    await this.writeEntries();
    for (const name of ['web', 'api', 'db', 'legacy', 'spare']) await this.addService(client, name);
    await this.addService(secondary, 'far');
    await this.addService(peer, 'partner');
    await this.addGateways();
    await this.addSidecar(client, 'api');
    await this.addSidecar(secondary, 'far');
    await this.addSidecar(peer, 'partner');
    await this.addSidecar(client, 'web', await this.upstreamsOfWeb());
    await this.setUpstreamOfDb({ DestinationName: 'api' });
    for (const proxy of this.proxies) await proxy.restart();
    const token = await ask<object>(peer, 'POST /peering/token', { PeerName: 'dc1' });
    await ask(this.clusters.primary, 'POST /peering/establish', { PeerName: 'east', ...token });
  }

  async stop(): Promise<void> {
    for (const route of this.routes) route.excuse();
    await Promise.all(this.proxies.map((proxy) => proxy.stop()));
    for (const service of this.services) service.stop();
  }

  proxy(name: string): EnvoyProcess {
    return this.proxies.find((one) => one.name === name)!;
  }

  entry(Kind: string, Name: string, fields: object, agent = this.clusters.primary): Promise<void> {
    return ask(agent, 'PUT /config', { Kind, Name, ...fields });
  }

  /** Replaces the second upstream of `db`, which keeps its port. */
  async setUpstreamOfDb(upstream: object): Promise<void> {
    await this.addSidecar(this.clusters.client, 'db', [
      { DestinationName: 'spare', LocalBindPort: await this.port('db to spare') },
      { ...upstream, LocalBindPort: await this.port('db to another') },
    ]);
  }

  private async port(name: string): Promise<number> {
    if (!this.ports.has(name)) this.ports.set(name, await freePort());
    return this.ports.get(name)!;
  }

  /** Returns the port at which the route begins. */
  private async addRoute(service: string, ...proxies: readonly string[]): Promise<number> {
    const port = await freePort();
    this.routes.push(new Route(port, service, proxies));
    return port;
  }

  private async upstreamsOfWeb(): Promise<readonly object[]> {
    const to = async (DestinationName: string, ...proxies: readonly string[]): Promise<object> => ({
      DestinationName,
      LocalBindPort: await this.addRoute(DestinationName, 'web', ...proxies),
    });
    this.toDb = new Route(await this.port('web to db'), 'db', ['web', 'db']);
    return [
      await to('api', 'api'),
      { ...(await to('api', 'api')), DestinationType: 'prepared_query' },
      await to('legacy', 'exit'),
      { ...(await to('far', 'mesh-dc1', 'mesh-dc2', 'far')), Datacenter: 'dc2', MeshGateway: LOCAL_GATEWAY },
      {
        ...(await to('partner', 'mesh-dc1', 'mesh-east', 'partner')),
        DestinationPeer: 'east',
        MeshGateway: LOCAL_GATEWAY,
      },
      { DestinationName: 'db', LocalBindPort: await this.port('web to db') },
      { DestinationName: 'spare', LocalBindPort: await freePort() },
    ];
  }

  private async writeEntries(): Promise<void> {
    const { primary, peer } = this.clusters;
    for (const name of ['api', 'spare']) await this.entry('service-defaults', name, { Protocol: 'http' });
    const Sources = ['web', 'front', 'door'].map((Name) => ({ Name, Action: 'allow' }));
    for (const name of ['api', 'db', 'legacy', 'far']) await this.entry('service-intentions', name, { Sources });
    await ask(primary, 'POST /query', { Name: 'api', Service: { Service: 'api', Connect: true } });
    await this.entry('service-intentions', 'partner', { Sources: [{ ...Sources[0], Peer: 'dc1' }] }, peer);
    await this.entry(
      'exported-services',
      'default',
      { Services: [{ Name: 'partner', Consumers: [{ Peer: 'dc1' }] }] },
      peer,
    );
  }

  private async addGateways(): Promise<void> {
    const { client, secondary, peer } = this.clusters;
    const Services = [{ Name: 'api' }, { Name: 'spare' }];
    const listener = async (gateway: string): Promise<object> => ({
      Port: await this.addRoute('api', gateway, 'api'),
      Protocol: 'http',
    });
    await this.entry('terminating-gateway', 'exit', { Services: [{ Name: 'legacy' }, { Name: 'spare' }] });
    await this.entry('ingress-gateway', 'front', { Listeners: [{ ...(await listener('front')), Services }] });
    await this.entry('api-gateway', 'door', { Listeners: [{ ...(await listener('door')), Name: 'main' }] });
    for (const { Name } of Services)
      await this.entry('http-route', Name, {
        Parents: [{ Kind: 'api-gateway', Name: 'door' }],
        Hostnames: [`${Name}.ingress.consul`],
        Rules: [{ Services: [{ Name }] }],
      });
    await this.addProxy(client, 'exit', { Kind: 'terminating-gateway' }, `${writes('legacy')} ${writes('spare')}`);
    await this.addProxy(client, 'front', { Kind: 'ingress-gateway' });
    await this.addProxy(client, 'door', { Kind: 'api-gateway' }, 'mesh = "read"');
    for (const [name, agent] of Object.entries({ dc1: client, dc2: secondary, east: peer }))
      await this.addProxy(agent, `mesh-${name}`, { Kind: 'mesh-gateway' }, 'mesh = "write" peering = "read"');
  }

  private async addService(agent: AgentProcess, Name: string): Promise<void> {
    const service = await AnsweringService.start(Name);
    this.services.push(service);
    this.ports.set(Name, service.port);
    await ask(agent, 'PUT /agent/service/register', { Name, Address: '127.0.0.1', Port: service.port });
  }

  private async addSidecar(agent: AgentProcess, name: string, Upstreams: readonly object[] = []): Promise<void> {
    const Proxy = { DestinationServiceName: name, LocalServicePort: await this.port(name), Upstreams };
    await this.addProxy(agent, name, { Kind: 'connect-proxy', Name: `${name}-sidecar-proxy`, Proxy });
  }

  private async addProxy(agent: AgentProcess, name: string, fields: object, rules = ''): Promise<void> {
    const { clusters } = this;
    const id = `${name}-proxy`;
    const registration = { ID: id, Name: name, Address: '127.0.0.1', Port: await this.port(id), ...fields };
    await ask(agent, 'PUT /agent/service/register', registration);
    if (this.proxies.some((one) => one.name === name)) return;
    const token = await tokenWith(
      agent === clusters.peer ? agent : clusters.primary,
      `${READS} ${writes(name)} ${rules}`,
    );
    const read = (): Promise<{ status: number }> =>
      agent.http.read(`/v1/agent/service/${id}`, { 'X-Consul-Token': token });
    await eventually(`the token of ${name} works`, async () => (await read()).status === 200);
    this.proxies.push(
      new EnvoyProcess(name, { binary: this.envoy, id, agent, token, adminPort: await freePort() }, clusters),
    );
  }
}
