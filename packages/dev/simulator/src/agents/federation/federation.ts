import type * as X509 from '@tribune/formats/x509';
import { agentAuthority } from '@tribune/testkit';
import type { SimProcess } from '../../machine/process';
import { Timeline } from '../../machine/timeline';
import type { WanLink } from '../../machine/wan';
import type { SimAgent } from '../agent';
import { applicationsOn, Cluster, TLS_DIRECTORY, withSummary, type ClusterOptions } from '../cluster';
import { caOf, newCaIn } from '../cluster-ca';
import { DividedAgent } from '../divided-agent';
import { accessorOf, agentToken, provision, registerLocalService } from '../provision';
import { agentTokenOf, secretOf, TOKENS } from '../settings';
import { MESH_GATEWAY_RULES, MESH_GATEWAY_TOKEN, MeshGateway } from './mesh-gateway';

export const REPLICATION_TOKEN = secretOf(6);
export const REPLICATION_RULES = `
  acl = "write"
  operator = "write"
  service_prefix "" { policy = "read" intentions = "read" }
  key_prefix "" { policy = "read" }`;

/** Each secondary's agents have their tokens from a multiple of this on. */
const PLACES_PER_SITE = 20;
const PEER_SITE = 9;

export type Authority = ReturnType<typeof agentAuthority>;

export interface FederationOptions extends Omit<ClusterOptions, 'hasTls' | 'isIpv6'> {
  /** The servers reach each other only through mesh gateways. @default false */
  readonly hasGateways?: boolean;
  /** `acl.enable_token_replication`. @default true */
  readonly replicatesTokens?: boolean;
  /** The secondaries have none if it is empty. @default one that has only the permissions for replication */
  readonly replicationToken?: string;
  /** Further configuration of the secondaries' servers. */
  readonly secondarySettings?: object;
  /** Further members of the secondaries' `acl`. */
  readonly secondaryAcl?: object;
  /** The peer is started. @default true */
  readonly hasPeer?: boolean;
  /** @default one combined server */
  readonly peer?: Partial<ClusterOptions>;
}

/**
 * The primary datacenter `dc1`, its secondary `dc2`, and the primary's peer `dc9`, all with TLS and far from each other. Each side
 * of the peering names the other by its datacenter.
 */
export class Federation {
  readonly clusters: Cluster[] = [];
  readonly primary: Cluster;
  readonly secondary: Cluster;
  readonly peer: Cluster;
  readonly gateways = new Map<Cluster, MeshGateway>();
  private readonly applications: SimProcess;
  protected gatewayToken = MESH_GATEWAY_TOKEN;
  protected readonly authority: Authority;

  constructor(
    readonly timeline: Timeline,
    readonly options: FederationOptions,
  ) {
    this.applications = applicationsOn(timeline);
    this.authority = this.newAuthority();
    this.primary = this.place(1);
    this.secondary = this.place(2);
    this.peer = this.place(PEER_SITE, { servers: 1, clientAgents: 0, layout: 'combined', ...options.peer });
  }

  async start(): Promise<void> {
    const { primary, secondary, peer, options } = this;
    for (const server of primary.servers)
      server.settings = { ...server.settings, ...this.wanSettings(primary, primary) };
    await this.found(primary, this.authority);
    await this.createTokens();
    await this.gateways.get(primary)?.start(this.gatewayToken);
    await this.join(secondary, primary);
    if (options.hasPeer === false) return;
    await this.found(peer, this.newAuthority());
    // Half of the seeds let the primary dial.
    await (this.timeline.random.next() < 0.5 ? establish(primary, peer) : establish(peer, primary));
  }

  link(one: Cluster, other: Cluster): WanLink {
    return one.network.wan.link(one.datacenter, other.datacenter);
  }

  /** Starts a further secondary, from `dc3` on. */
  async addSecondary(primary = this.primary, options: Partial<ClusterOptions> = {}): Promise<Cluster> {
    const cluster = this.place(this.clusters.length, options);
    await this.join(cluster, primary);
    return cluster;
  }

  /** Creates the tokens of replication and of the mesh gateways in the primary. */
  async createTokens(): Promise<void> {
    await createToken(this.primary, 'replication', REPLICATION_RULES, REPLICATION_TOKEN);
    await createToken(this.primary, 'mesh-gateway', MESH_GATEWAY_RULES, MESH_GATEWAY_TOKEN);
  }

  /** Creates the tokens of a secondary's agents. */
  async admit(cluster: Cluster, primary = this.primary): Promise<void> {
    if (!primary.hasAcls) return;
    for (const [at, { name }] of cluster.agents.entries())
      await put(primary, '/acl/token', agentToken(this.firstPlaceOf(cluster) + at, name, cluster.datacenter));
  }

  async close(): Promise<void> {
    for (const { machine } of this.gateways.values()) machine.losePower();
    await Promise.all(this.clusters.map((cluster) => cluster.close()));
  }

  private place(number: number, own: Partial<ClusterOptions> = {}): Cluster {
    const { timeline, applications, options } = this;
    const settings = {
      datacenter: `dc${number}`,
      peering: { allow_unencrypted: true },
      ...options.settings,
      ...own.settings,
    };
    const all = { clientAgents: 1, ...options, ...own, settings, hasTls: true };
    const cluster = new Cluster(timeline, all, { number, applications });
    if (options.hasGateways && number !== PEER_SITE) this.gateways.set(cluster, new MeshGateway(cluster));
    for (const other of this.clusters) {
      const isFirewalled = this.gateways.has(cluster) && this.gateways.has(other);
      Object.assign(this.link(cluster, other), { delayMs: timeline.between(5, 75), isFirewalled });
    }
    this.clusters.push(cluster);
    return cluster;
  }

  protected async found(cluster: Cluster, authority: Authority): Promise<void> {
    if (this.options.hasClusterCa) await cluster.install(await newCaIn(this.applications));
    await boot(cluster, authority);
    await (cluster.hasAcls ? provision(cluster) : cluster.leader());
  }

  protected async join(cluster: Cluster, primary: Cluster): Promise<void> {
    await this.admit(cluster, primary);
    for (const [at, agent] of cluster.agents.entries())
      agent.settings = {
        ...agent.settings,
        primary_datacenter: primary.datacenter,
        ...(cluster.hasAcls && { acl: this.aclSettings(this.firstPlaceOf(cluster) + at, agent.isServer) }),
        ...(agent.isServer && { ...this.wanSettings(cluster, primary), ...this.options.secondarySettings }),
      };
    if (this.options.hasClusterCa) await cluster.install(caOf(primary.servers[0]!));
    await boot(cluster, this.authority);
    await cluster.leader();
    // Without replication, the secondary gets neither the namespaces nor a CA.
    if (this.options.replicationToken === '') return;
    await this.untilReplicated(cluster);
    if (cluster.hasAcls) for (const agent of cluster.agents) await registerLocalService(cluster, agent);
    await this.gateways.get(cluster)?.start(this.gatewayToken);
  }

  protected async untilReplicated(cluster: Cluster): Promise<void> {
    await cluster.until('the first replication', async () =>
      /"LastSuccess": ?"/.test((await cluster.ask(cluster.servers[0]!, 'GET /internal/replication')).text),
    );
  }

  private aclSettings(place: number, isServer: boolean): object {
    const { replicatesTokens = true, replicationToken: replication = REPLICATION_TOKEN, secondaryAcl } = this.options;
    const tokens = { agent: agentTokenOf(place), dns: TOKENS.dns, ...(isServer && { replication }) };
    const ofServer = isServer && { enable_token_replication: replicatesTokens };
    return { enabled: true, default_policy: 'deny', tokens, ...this.options.acl, ...ofServer, ...secondaryAcl };
  }

  protected wanSettings(cluster: Cluster, primary: Cluster): object {
    const gateway = this.gateways.get(primary);
    if (!gateway) return cluster === primary ? {} : { retry_join_wan: primary.servers.map(({ address }) => address) };
    return {
      primary_datacenter: primary.datacenter,
      connect: { enable_mesh_gateway_wan_federation: true },
      ...(cluster !== primary && { primary_gateways: [gateway.address] }),
    };
  }

  private firstPlaceOf(cluster: Cluster): number {
    return PLACES_PER_SITE * this.clusters.indexOf(cluster);
  }

  private newAuthority(): Authority {
    const { applications } = this;
    const x509 = applications.require<typeof X509>(require.resolve('@tribune/formats/x509'));
    return agentAuthority(x509, TLS_DIRECTORY, applications.machine.wallMs);
  }
}

export async function distribute(cluster: Cluster, authority: Authority): Promise<void> {
  cluster.issueFiles = async () => (await authority)(cluster.datacenter);
  const files = await cluster.issueFiles();
  for (const agent of cluster.agents) agent.files = files;
}

async function boot(cluster: Cluster, authority: Authority): Promise<void> {
  await distribute(cluster, authority);
  for (const agent of cluster.agents) agent.start();
}

const put = (cluster: Cluster, path: string, body: object): Promise<unknown> =>
  cluster.insist({ method: 'PUT', path, token: cluster.operatorToken, body }, cluster.servers[0]);

/** Creates a policy in the default namespace, and a token that has it. */
export async function createToken(cluster: Cluster, Name: string, Rules: string, SecretID: string): Promise<void> {
  if (!cluster.hasAcls) return;
  await put(cluster, '/acl/policy', { Name, Rules });
  await put(cluster, '/acl/token', { SecretID, AccessorID: accessorOf(SecretID), Policies: [{ Name }] });
}

/** Peers two clusters. */
export async function establish(dialer: Cluster, acceptor: Cluster): Promise<void> {
  const post = (cluster: Cluster, path: string, body: object) =>
    cluster.insist({ method: 'POST', path, token: cluster.operatorToken, body }, cluster.servers[0]);
  const { text } = await post(acceptor, '/peering/token', { PeerName: dialer.datacenter });
  await post(dialer, '/peering/establish', { PeerName: acceptor.datacenter, ...(JSON.parse(text) as object) });
}

/** Nothing could tell a peer the addresses of servers that have all moved at once, so their `catalog-api` stays where it was. */
export function startInPlace(server: SimAgent): void {
  if (server instanceof DividedAgent) server.start('catalog-api');
  else server.start();
}

/** Starts a federation in virtual time, runs `scenario` with it, and ends it. */
export function withFederation<T>(
  options: FederationOptions,
  scenario: (federation: Federation) => Promise<T>,
): Promise<T> {
  return withFederationOf(Federation, options, scenario);
}

export function withFederationOf<F extends Federation, T>(
  Kind: new (timeline: Timeline, options: FederationOptions) => F,
  options: FederationOptions,
  scenario: (federation: F) => Promise<T>,
): Promise<T> {
  const timeline = new Timeline(options.seed, options.print);
  return timeline.run(async () => {
    const federation = new Kind(timeline, options);
    try {
      await federation.start();
      return await scenario(federation);
    } catch (error) {
      throw withSummary(error, federation.primary);
    } finally {
      await federation.close();
    }
  });
}
