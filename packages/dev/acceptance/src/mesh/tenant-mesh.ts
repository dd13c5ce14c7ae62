import { AgentProcess, Child, eventually, freePort } from '@tribune/testkit';
import { AnsweringService } from './answering-service';
import { envoyCommand } from './envoy';
import { Requests } from './requests';

const MANAGEMENT = '0c5d5a52-6a3e-4a77-9d51-2f0f3c1b7e11';
const ACL = { enabled: true, default_policy: 'deny' };
/** Gateways are checked every ten seconds, and busy machines start processes slowly. */
const ANSWER_MS = 90_000;

/** Proxies find their upstreams in other namespaces with these rules, which are a default of each namespace. */
const DISCOVERY_RULES =
  'namespace_prefix "" { service_prefix "" { policy = "read" } node_prefix "" { policy = "read" } }';

/** A server with ACLs and tenants, a client agent in each partition, and Envoy proxies that each have a token of their own. */
export class TenantMesh {
  private readonly agents = new Map<string, AgentProcess>();
  private readonly services: AnsweringService[] = [];
  private readonly clients: Requests[] = [];
  private readonly proxies: Child[] = [];

  private constructor(private readonly server: AgentProcess) {}

  static async start(): Promise<TenantMesh> {
    const server = await AgentProcess.create('server', {
      server: true,
      bootstrap: true,
      connect: { enabled: true },
      tenancy: { enabled: true },
      acl: { ...ACL, tokens: { initial_management: MANAGEMENT, agent: MANAGEMENT } },
    });
    const mesh = new TenantMesh(await server.start().ready());
    await eventually('tenancy', () => mesh.send('GET', 'namespaces').then(Boolean, () => false));
    return mesh;
  }

  /** Creates a partition with its namespaces, and starts its client agent. */
  async addPartition(partition: string, namespaces: readonly string[]): Promise<void> {
    if (partition !== 'default') await this.send('PUT', 'partition', { Name: partition });
    await this.send('PUT', `acl/policy?partition=${partition}`, { Name: 'discovery', Rules: DISCOVERY_RULES });
    const ACLs = { PolicyDefaults: [{ Name: 'discovery' }] };
    for (const Name of namespaces) await this.send('PUT', `namespace?partition=${partition}`, { Name, ACLs });
    const NodeIdentities = [{ NodeName: 'client', Datacenter: 'dc1' }];
    const token = await this.token(`partition=${partition}`, { NodeIdentities });
    const agent = await AgentProcess.create('client', {
      partition,
      retry_join: [`127.0.0.1:${this.server.ports.serf_lan}`],
      retry_interval: '1s',
      acl: { ...ACL, tokens: { agent: token } },
    });
    this.agents.set(partition, agent);
    await agent.start().ready();
  }

  /**
   * Starts the service `partition/namespace/name`, which answers with this path, and its sidecar. Only its token says its namespace.
   * Returns a client for each upstream.
   */
  async add(path: string, upstreams: readonly object[] = []): Promise<readonly Requests[]> {
    const [partition, namespace, Name] = path.split('/') as [string, string, string];
    const service = await AnsweringService.start(path);
    this.services.push(service);
    const token = await this.token(`partition=${partition}&ns=${namespace}`, {
      ServiceIdentities: [{ ServiceName: Name }],
    });
    const Upstreams = await Promise.all(upstreams.map(async (one) => ({ ...one, LocalBindPort: await freePort() })));
    const SidecarService = {
      Port: await freePort(),
      Checks: [{ Name: 'Its service', AliasService: Name }],
      Proxy: { Upstreams },
    };
    const Check = { CheckID: `${Name}-health`, TTL: '24h', Status: 'passing' };
    const registration = { Name, Address: '127.0.0.1', Port: service.port, Check, Connect: { SidecarService } };
    await this.send('PUT', 'agent/service/register', registration, this.agents.get(partition), token);
    await this.startEnvoy(`sidecar of ${path}`, partition, token, ['-sidecar-for', Name]);
    const clients = Upstreams.map(({ LocalBindPort }) => new Requests(LocalBindPort));
    this.clients.push(...clients);
    return clients;
  }

  /** Starts the mesh gateway of a partition, and returns the port of Envoy's admin API. */
  async addMeshGateway(partition: string): Promise<number> {
    const Rules = `mesh = "write"\nagent_prefix "" { policy = "read" }\n${DISCOVERY_RULES}`;
    await this.send('PUT', `acl/policy?partition=${partition}`, { Name: 'gateway', Rules });
    const grants = { Policies: [{ Name: 'gateway' }], ServiceIdentities: [{ ServiceName: 'gateway' }] };
    const token = await this.token(`partition=${partition}`, grants);
    const registration = ['-register', '-service', 'gateway', '-address', `127.0.0.1:${await freePort()}`];
    return this.startEnvoy(`gateway of ${partition}`, partition, token, ['-gateway', 'mesh', ...registration]);
  }

  /** Peers the default partition of this cluster with a partition of another. Each side calls the other `remote`. */
  async peerWith(other: TenantMesh, Partition: string): Promise<void> {
    const token = JSON.parse(await other.send('POST', 'peering/token', { PeerName: 'remote', Partition })) as object;
    await this.send('POST', 'peering/establish', { PeerName: 'remote', ...token });
  }

  /** Registers a proxy with so many upstreams that an xDS worker takes over all proxies. */
  async moveToWorker(): Promise<void> {
    const Upstreams = Array.from({ length: 101 }, (_, at) => ({ DestinationName: `s${at}`, LocalBindPort: 1 + at }));
    const Proxy = { DestinationServiceName: 'large', Upstreams };
    const Service = { Kind: 'connect-proxy', Service: 'large-proxy', Port: 1, Proxy };
    await this.send('PUT', 'catalog/register', { Node: 'large', Address: '127.0.0.1', Service });
  }

  /** Resolves when the server has started an xDS worker since its own start. */
  async hasWorker(): Promise<void> {
    await this.server.process.prints(/xds started/);
  }

  /** Kills the server and the client agents, and starts them again. The proxies keep running. */
  async restartAgents(): Promise<void> {
    const agents = [this.server, ...this.agents.values()];
    await Promise.all(agents.map((agent) => agent.kill()));
    await Promise.all(agents.map((agent) => agent.start().ready()));
    await eventually('a leader', () => this.send('GET', 'namespaces'));
  }

  async entry(entry: object): Promise<void> {
    await this.send('PUT', 'config', entry);
  }

  async setHealth(path: string, Status: 'passing' | 'critical'): Promise<void> {
    const [partition, namespace, name] = path.split('/') as [string, string, string];
    await this.send('PUT', `agent/check/update/${name}-health?ns=${namespace}`, { Status }, this.agents.get(partition));
  }

  /** Waits until `client` gets this answer. */
  async answers(client: Requests, wanted: string): Promise<void> {
    let last = '';
    await eventually(`the answer ${wanted}`, async () => (last = await client.one()) === wanted, ANSWER_MS).catch(
      ({ message }: Error) => {
        throw new Error(`${message}, but ${last}\n${this.log}`);
      },
    );
  }

  /** The end of what the agents and proxies have logged. */
  get log(): string {
    const agents = [this.server, ...this.agents.values()].map((agent) => agent.process);
    return [...this.proxies, ...agents].map(({ name, output }) => `${name}:\n${output.slice(-2_000)}`).join('\n');
  }

  async stop(): Promise<void> {
    for (const client of this.clients) client.close();
    await Promise.all(this.proxies.map((proxy) => proxy.stop()));
    for (const service of this.services) service.stop();
    await Promise.all([...this.agents.values(), this.server].map((agent) => agent.dispose()));
  }

  private async token(query: string, grants: object): Promise<string> {
    const created = await this.send('PUT', `acl/token?${query}`, grants);
    return (JSON.parse(created) as { readonly SecretID: string }).SecretID;
  }

  private async send(
    method: string,
    path: string,
    body?: object,
    agent = this.server,
    token = MANAGEMENT,
  ): Promise<string> {
    const { status, text } = await agent.http.send(method, `/v1/${path}`, body && JSON.stringify(body), {
      'x-consul-token': token,
    });
    if (status !== 200) throw new Error(`${method} ${path}: ${status} ${text}`);
    return text;
  }

  private async startEnvoy(name: string, partition: string, token: string, proxy: readonly string[]): Promise<number> {
    const adminPort = await freePort();
    const { http, grpc } = this.agents.get(partition)!.ports;
    const environment = {
      CONSUL_HTTP_ADDR: `127.0.0.1:${http}`,
      CONSUL_GRPC_ADDR: `127.0.0.1:${grpc}`,
      CONSUL_HTTP_TOKEN: token,
    };
    this.proxies.push(new Child(name, envoyCommand(proxy, adminPort), environment));
    return adminPort;
  }
}
