import type { AuthorizerOptions } from '@tribune/acl';
import { type Clock, CodedError, type Logger, type Metrics, type Random, type Security } from '@tribune/platform';
import type { JournalOptions } from '@tribune/journal';
import type { GateChoices } from '@tribune/model';
import type { GrpcServer, IntentionPolicy, MembershipApi } from '@tribune/protocol';
import type { SeedEntry } from '../leader-duties/seed-entries';
import type { AutopilotSettings } from '../leader-duties/autopilot-settings';
import type { CertificateAuthorityOptions } from '@tribune/authority';
import type { RequestLimitOptions } from './request-limits';
import type { RaftNodeOptions } from '../node/options';
import type { HistoryLimits } from './feed/history';
import type { GrpcPeerTransport } from '../transport/grpc-peer-transport';
import type { ClusterIdentity } from './identity/cluster-identity';
import type { TagStore } from './own-tags';
import type { LanMembers } from './lan-members';
import type { ServerMetrics } from './metrics';
import type { Predecessor } from './predecessor';
import type { ReplicatedState } from './replicated-state';
import type { RequestAccess } from './request-access';
import type { ServerLimits } from './server-limits';

/** Options of a server. Validated as a whole by {@link createRaftServer}. */
export interface RaftServerOptions {
  /** UUID text, the permanent identity of this server (R13). */
  readonly id: string;
  readonly nodeName: string;
  readonly datacenter: string;
  /** The datacenter that has the global tokens and the configuration entries of all. @default `datacenter` */
  readonly primaryDatacenter?: string;
  /** `host:port` to listen on for server RPC (Consul's 8300); port 0 lets the system choose. */
  readonly rpcAddress: string;
  /** Further IP addresses to listen on, with the same port. */
  readonly furtherRpcHosts?: readonly string[];
  /** Host, or `host:port`, where other servers reach this one. Without a port: the one that was bound. */
  readonly advertiseAddress: string;
  /** Folder for log and snapshots; undefined (`-dev`): a temporary folder that is deleted at stop. */
  readonly dataDir?: string;
  /**
   * Folder with the node id. Term, vote and length of the log are kept there as well: if `dataDir` is lost or replaced by an
   * older copy while this folder remains, the server notices and does not vote until its log is restored. @default `dataDir`
   */
  readonly identityDir?: string;
  /** `external_checks.node_meta` */
  readonly externalNodeMeta?: Readonly<Record<string, string>>;
  /** Bootstrap a new cluster with this server alone. */
  readonly bootstrap: boolean;
  /** Bootstrap a new cluster when this many servers with the same number are alive; 0: never. */
  readonly bootstrapExpect: number;
  /** Consul's `raft_multiplier`, 1 to 10. @default 1 */
  readonly raftMultiplier?: number;
  /** Timings and limits of consensus, for tests and experts. */
  readonly raft?: Partial<Omit<RaftNodeOptions, 'id' | 'address' | 'multiplier'>>;
  /** How long a request waits for a leader to appear (Consul's `rpc_hold_timeout`). @default 7000 */
  readonly rpcHoldMs?: number;
  /** Memory for subscribers that reconnect or fall behind. @default 20,000 revisions, 32 MiB */
  readonly feedHistory?: HistoryLimits;
  /** Autopilot configuration for a new datacenter. @default Consul's */
  readonly autopilot?: AutopilotSettings;
  /** Feature gates of a new datacenter. @default they cannot be changed */
  readonly featureGates?: GateChoices;
  /** As the leader of the primary datacenter, this server enables namespaces and admin partitions. @default false */
  readonly enablesTenancy?: boolean;
  /** Whether the metrics show the usage of each namespace. @default true */
  readonly hasNamespaceMetrics?: boolean;
  /** Client agents are told this, so that they can authorize connections. @default they ask a server */
  readonly intentionPolicy?: IntentionPolicy | undefined;
  /** `kv_max_value_size`, which agents learn if it is below the default. */
  readonly valueBytesMax?: number | undefined;
  /** The certificate authority of the service mesh; undefined: none (Consul's `connect.enabled = false`). */
  readonly certificateAuthority?: CertificateAuthorityOptions;
  /** The network that virtual addresses of services are from, in CIDR notation. @default 240.0.0.0/4 */
  readonly virtualNetwork?: string;
  /** @default disabled: tokens are ignored, and everyone may do everything */
  readonly accessControl?: AccessControlOptions;
  /** Its data ends with it, as that of a development agent does. @default false */
  readonly isTemporary?: boolean;
  /** Configuration entries for a new datacenter. */
  readonly seedEntries?: readonly SeedEntry[];
  /** Limits for requests of clients, over all of them. @default none */
  readonly requestLimits?: RequestLimitOptions;
  /** Connections to the server RPC port from one address. @default no limit */
  readonly rpcConnectionsPerClientMax?: number;
  /** The history of all changes. @default 7 days, 1 GiB */
  readonly journal?: JournalOptions;
  /** Interval of state audits. @default 30000 */
  readonly auditMs?: number;
  /** Fields of this node in the catalog when the leader registers it. */
  readonly taggedAddresses?: Readonly<Record<string, string>>;
  readonly nodeMeta?: Readonly<Record<string, string>>;
}

export interface AccessControlOptions extends AuthorizerOptions {
  /** The secret of the first token with all permissions (Consul's `acl.tokens.initial_management`). @default none */
  readonly initialManagementToken?: string;
  /** Of the other services of this agent, where they run in processes of their own; it gives all permissions. @default none */
  readonly serviceSecret?: string;
  /** With this, the server's DNS gateways follow the rate limits. It is valid for nothing but a feed. */
  readonly gatewaySecret?: string;
}

class RaftServerOptionsError extends CodedError<{
  code: 'SERVER_OPTIONS_INVALID';
  problems: readonly string[];
}> {}

const ADDRESS = /^(?:\[[^\]]+\]|[^:]+):\d+$/;

export function validateServerOptions(options: RaftServerOptions): readonly string[] {
  const problems: string[] = [];
  for (const field of ['id', 'nodeName', 'datacenter', 'advertiseAddress'] as const) {
    if (options[field] === '') problems.push(`${field} is empty`);
  }
  if (!ADDRESS.test(options.rpcAddress)) problems.push(`rpcAddress is "${options.rpcAddress}", must be host:port`);
  const { bootstrapExpect, raftMultiplier = 1 } = options;
  if (!Number.isInteger(bootstrapExpect) || bootstrapExpect < 0) {
    problems.push(`bootstrapExpect is ${bootstrapExpect}, must be a whole number`);
  }
  if (options.bootstrap && bootstrapExpect > 0) problems.push('bootstrap and bootstrapExpect exclude each other');
  if (!(raftMultiplier >= 1 && raftMultiplier <= 10))
    problems.push(`raftMultiplier is ${raftMultiplier}, must be 1 to 10`);
  return problems;
}

export function assertServerOptions(options: RaftServerOptions): void {
  const problems = validateServerOptions(options);
  if (problems.length === 0) return;
  throw new RaftServerOptionsError(
    { code: 'SERVER_OPTIONS_INVALID', problems },
    `server options: ${problems.join('; ')}`,
  );
}

/** `host:port`, where `advertise` may leave out the port. */
export function advertised(advertise: string, boundPort: number): string {
  if (ADDRESS.test(advertise)) return advertise;
  const host = advertise.includes(':') && !advertise.startsWith('[') ? `[${advertise}]` : advertise;
  return `${host}:${boundPort}`;
}

export interface GossipKeys {
  /** Whether gossip accepts only messages that are encrypted with one of them. */
  readonly areRequired: boolean;
  /** Returns them in base64, and never rejects. */
  current(): Promise<readonly string[]>;
}

export interface RaftServerCollaborators {
  readonly membership: MembershipApi;
  /** @default gossip is not encrypted */
  readonly gossipKeys?: GossipKeys;
  /** @default `membership` */
  readonly tags?: TagStore | undefined;
  /** Whether this host relays the connections of many clients, which it limits itself. @default none does */
  readonly isRelay?: ((host: string) => boolean) | undefined;
  /** Of the server RPC port, and of the connections to other servers. */
  readonly security: Security;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Adds services of other packages to the server RPC port. */
  readonly addServices?: (server: GrpcServer) => void;
  /**
   * Somebody has used a token that does not exist here: gets it from the primary datacenter. Undefined if that is not possible. Never
   * rejects.
   */
  readonly findToken?: (secret: string) => Promise<void> | undefined;
  /** The server whose state this one continues. @default none */
  readonly predecessor?: Predecessor;
  /** A fatal error: this server has stopped, and its process should exit. */
  readonly onFatal?: (error: Error) => void;
}

/** What a running server takes over; of `raft` only when snapshots are taken. */
export type ReloadableOptions = Pick<
  RaftServerOptions,
  'seedEntries' | 'nodeMeta' | 'hasNamespaceMetrics' | 'requestLimits' | 'rpcConnectionsPerClientMax' | 'raft'
>;

/** The parts of a server before consensus starts. */
export interface ServerParts {
  readonly options: RaftServerOptions;
  /** As configured now. */
  readonly inForce: () => ReloadableOptions;
  readonly collaborators: RaftServerCollaborators;
  readonly replicated: ReplicatedState;
  readonly members: LanMembers;
  readonly identity: ClusterIdentity;
  readonly transport: GrpcPeerTransport;
  readonly metrics: ServerMetrics;
  readonly access: RequestAccess;
  readonly limits: ServerLimits;
  /** When clients last had to wait for their connections, on the monotonic clock. */
  readonly congestedAtMs: () => number;
  readonly dataDir: string;
  /** The address for other servers. */
  readonly address: string;
}
