import { type AgentPorts, AgentProcess, eventually } from '@tribune/testkit';
import type { Links } from './links/links';
import { NamespaceLinks } from './links/namespace-links';
import { ProxiedLinks } from './links/proxied-links';

export interface ClusterOptions {
  /** The network between the servers. `none`: loopback without the possibility to cut links. */
  readonly network?: 'none' | 'proxied' | 'namespaces';
  readonly configuration?: Record<string, unknown>;
  /** The number of client agents. In `links` they come after the servers. */
  readonly clients?: number;
  /** The agents open their public gRPC port. @default false */
  readonly hasGrpc?: boolean;
  /** Before the first start. */
  readonly prepare?: (servers: readonly AgentProcess[]) => void;
}

/** A cluster of server processes. */
export class ServerCluster {
  private constructor(
    readonly servers: readonly AgentProcess[],
    readonly links: Links | undefined,
    readonly clients: readonly AgentProcess[],
  ) {}

  static async start(
    count: number,
    { network = 'none', configuration = {}, clients = 0, hasGrpc = false, prepare }: ClusterOptions = {},
  ): Promise<ServerCluster> {
    const proxied = network === 'proxied' ? new ProxiedLinks() : undefined;
    const links = network === 'namespaces' ? new NamespaceLinks(count + clients) : proxied;
    const ports = await Promise.all(Array.from({ length: count + clients }, () => AgentProcess.choosePorts()));
    const advertised = ports
      .slice(0, count)
      .map((port, i) => `${links?.place(i).advertise ?? '127.0.0.1'}:${port.serf_lan}`);
    const agents: AgentProcess[] = [];
    for (const [i, port] of ports.entries()) {
      const place = links?.place(i);
      const where = place ? { bind_addr: place.bind, advertise_addr: place.advertise } : {};
      const client = network === 'namespaces' ? { client_addr: place!.bind } : {};
      const role = i < count ? { server: true, bootstrap_expect: count } : {};
      const shape = { ...role, retry_join: advertised, retry_interval: '1s' };
      const chosen = {
        ports: { ...port, serf_wan: -1, grpc: hasGrpc ? port.grpc : -1, grpc_tls: -1 },
        log_level: 'info',
      };
      const agent = { ...shape, ...chosen, ...where, ...client, ...configuration };
      agents.push(
        await AgentProcess.create(i < count ? `s${i}` : `c${i - count}`, agent, port as AgentPorts, place?.prefix),
      );
    }
    const servers = agents.slice(0, count);
    prepare?.(servers);
    await proxied?.open(agents.map((agent) => ({ pid: () => pidOf(agent), ports: agent.ports })));
    const cluster = new ServerCluster(servers, links, agents.slice(count));
    await cluster.revive();
    const { acl } = configuration as { acl?: { tokens?: { initial_management?: string } } };
    if (acl?.tokens?.initial_management) await servers[0]!.accepts(acl.tokens.initial_management);
    return cluster;
  }

  /** Every running server answers reads, and all agree on one leader. */
  async ready(): Promise<void> {
    await Promise.all(this.running.map((server) => server.ready()));
    await this.leader();
  }

  /** Starts the agents that do not run, and resolves when all are ready. Tests that share a cluster begin with it. */
  async revive(): Promise<void> {
    await Promise.all([...this.servers, ...this.clients].map((agent) => agent.revive()));
    await this.leader();
  }

  /** Resolves when the catalog has all nodes as they will stay. */
  async registered(token?: string): Promise<void> {
    for (const agent of [...this.servers, ...this.clients]) await agent.registered(token);
  }

  get running(): AgentProcess[] {
    return this.servers.filter((server) => server.isRunning);
  }

  /** The server that itself and a majority name as leader. */
  async leader(among = this.running): Promise<AgentProcess> {
    return eventually('a leader that a majority names', async () => {
      const names = await Promise.all(among.map((server) => this.namedBy(server)));
      const votes = (server: AgentProcess): number => names.filter((name) => name === server).length;
      return among.find((server, i) => names[i] === server && votes(server) * 2 > this.servers.length);
    });
  }

  followersOf(leader: AgentProcess): AgentProcess[] {
    return this.servers.filter((server) => server !== leader);
  }

  indexOf(server: AgentProcess): number {
    return this.servers.indexOf(server);
  }

  async dispose(): Promise<void> {
    await Promise.all([...this.servers, ...this.clients].map((agent) => agent.dispose()));
    await this.links?.close();
  }

  private async namedBy(server: AgentProcess): Promise<AgentProcess | undefined> {
    const answer = await server.http.send('GET', '/v1/status/leader').catch(() => undefined);
    const address = answer?.status === 200 ? (JSON.parse(answer.text) as string) : '';
    return this.servers.find(({ ports }) => address.endsWith(`:${ports.server}`));
  }
}

function pidOf(server: AgentProcess): number | undefined {
  return server.isRunning ? server.process.pid : undefined;
}
