import type { Agent } from 'node:http';
import type { AccessControl } from '@tribune/acl';
import type { AgentControl } from '@tribune/catalog-api';
import type { ClientLimits } from '@tribune/client-limits';
import type { AgentConfig, PieceName } from '@tribune/config';
import type { QueryLimit } from '@tribune/dns-gateway';
import type { ReceivedConfig } from '@tribune/enrolment/agent';
import type { GatewayRoutes } from '@tribune/federation';
import type { BoundSocket, Clock, LogSource, Metrics, Random, SocketName } from '@tribune/platform';
import type {
  AgentApi,
  AuthorityApi,
  JournalApi,
  MembershipApi,
  OperatorResult,
  PublicClient,
  RelayOptions,
  StateApi,
  Ways,
} from '@tribune/protocol';
import type { ServerStanding } from '@tribune/raft-core';
import type { Permits, StoredAnswers, TenancySwitch } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import type { Telemetry } from '@tribune/telemetry';
import type { FamilyHead } from '../channel/family-head';
import type { Step } from '../supervisor/supervisor';
import type { AgentTokenStore } from './agent-token-store';
import type { AgentIdentity } from '../options/identity';
import type { NodeLink } from './node-link';
import type { AgentSecurity } from './security';

/** Clock, random source, logger and metrics, shared by all components. */
export interface AgentPorts {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: LogSource;
  readonly metrics: Metrics;
}

/** Of a process of a server that answers clients. */
interface SharedLimits {
  readonly clientLimits?: ClientLimits;
  readonly queryLimit?: QueryLimit;
}

/** What an agent needs from the process that runs it. */
export interface AgentHooks {
  /** With `auto_config`: what the servers gave this agent before it started. */
  readonly received?: ReceivedConfig | undefined;
  /** With `auto_config`: the agent had to enrol again, and `readConfig` must use the new settings. */
  readonly onReceived?: (received: ReceivedConfig) => void;
  /** Reads the configuration again; throws ConfigError when it is wrong. */
  readonly readConfig: () => AgentConfig | Promise<AgentConfig>;
  /** A reload has been committed in this process. */
  readonly onReloaded?: (config: AgentConfig) => unknown;
  /** The agent has joined the LAN pool. Never called when there is nothing to join. */
  readonly onJoined: () => void;
  /** It has used up its attempts to join. @default onFatal */
  readonly onJoinFailed?: (reason: Error) => void;
  /** The agent cannot continue and must be stopped. */
  readonly onFatal: (reason: Error) => void;
  /** The agent has left the cluster because of an HTTP request, and must be stopped. */
  readonly onLeft: () => void;
  /** Where the log goes. @default standard output */
  readonly log?: NodeJS.WritableStream;
}

export interface CompositionInput {
  readonly config: AgentConfig;
  readonly identity: AgentIdentity;
  readonly ports: AgentPorts & SharedLimits & { readonly telemetry: Telemetry };
  readonly security: AgentSecurity;
  readonly control: AgentControl;
  readonly tokens: AgentTokenStore;
  readonly node: NodeLink;
  /** The server's storage has failed: the process must end. */
  readonly onFatal: (error: Error) => void;
  /** The agent that has started this program for one of its pieces. @default this process is the agent */
  readonly head?: FamilyHead | undefined;
  /** The programs that this process starts for some of its pieces. */
  readonly family?: PieceProcesses | undefined;
  /** Where the log goes. @default standard output */
  readonly log?: NodeJS.WritableStream;
}

/** Applies what a part of the agent has prepared for a reload. */
export type Commit = () => unknown;

/** Throws if a part of the agent cannot use the configuration. It changes nothing until its result is called. */
export type ReloadStep = (config: AgentConfig) => Commit | Promise<Commit>;

export interface PreparedReload {
  readonly problems: readonly string[];
  /** Returns what this component would refuse, if it were there to be asked. */
  refusalsInPlaceOf(kind: PieceName): readonly string[];
  /** Changes nothing if there are problems, and returns them. */
  commit(): Promise<readonly string[]>;
}

export function failOn(problems: readonly string[]): void {
  if (problems.length > 0) throw new Error([...new Set(problems)].join('\n'));
}

/** The components of an agent in start order, and the interfaces that the agent itself uses. */
export interface Composition {
  readonly components: readonly Step[];
  readonly membership: MembershipApi;
  readonly agent: AgentApi;
  readonly state: StateApi;
  /** On a server that leads: another one takes over. */
  transferLeadership(): Promise<OperatorResult>;
  /** With access control: a token with all permissions. */
  secret(): string;
  readonly reloadSteps: readonly ReloadStep[];
  /** This exists if `raft-core` runs in this process. */
  readonly server?: ServerStanding | undefined;
  /** Where the pieces of this program serve the others, by their names. */
  pieceAddresses(): Readonly<Record<string, string>>;
  /** Whether a front end of this process has lost the source of its catalog. */
  isCutOff(): boolean;
  /** Whether such a front end still answers from what it has read there. One that is loading does not. */
  isOutdated(): boolean;
  listening(): Listening;
  /** After the components have stopped. */
  close(): void;
}

/** Where the services write and read cluster data. */
export interface DataPlane {
  readonly state: StateApi;
  readonly journal: JournalApi;
  readonly authority: AuthorityApi;
  readonly view: View;
  /** Whether it has only the rows that the agent's token may read. @default never */
  readonly isViewPartial?: () => boolean;
  /** What resolves the tokens of requests. @default no access control */
  readonly access?: AccessControl;
  /** The switch for namespaces and admin partitions. It is absent in processes that do not need it. */
  readonly tenancy?: TenancySwitch;
}

/** The same for requests of clients, which servers may answer in the place of this agent. */
export interface ClientPlane extends DataPlane {
  readonly servers?: Agent;
  readonly publicApi?: PublicClient;
  readonly ways?: Ways;
  /** What this agent may answer in their place. */
  readonly permits?: Permits | undefined;
  /** What this agent answers while none of them responds. */
  readonly stored?: StoredAnswers | undefined;
  /** The way to the servers of other datacenters. @default their addresses */
  readonly gateways?: GatewayRoutes | undefined;
  /** What configures Envoy proxies. Undefined: nothing does. */
  readonly discovery: RelayOptions | undefined;
  /** Whether this server has yet to catch up with a leader. @default false */
  readonly isStarting?: () => boolean;
}

/** The bound ports of the first address each; 0 if switched off. */
export interface Listening {
  readonly http: number;
  readonly https: number;
  readonly grpc: number;
  readonly dns: number;
  readonly serfLan: number;
  readonly serfWan: number | undefined;
  readonly serverRpc: number;
}

export interface PieceProcesses {
  /** Returns the programs that run a piece; none if it runs in this process. */
  of(name: PieceName): Step;
  shareTelemetry(telemetry: Telemetry): void;
  /** From now on, these limits share their budgets with the programs. */
  shareLimits(limits: ClientLimits): void;
  close(): void;
  /** Resolves when the event loop of each has had a turn. */
  readonly respond: () => Promise<void>;
  /** Accepts no further connection for them, and resolves when they have those that were on their way. */
  stopAccepting(): Promise<void>;
  /** Gives this process descriptors of their sockets with these names, as far as that is possible. */
  copySockets(names: readonly SocketName[], copied: (socket: BoundSocket) => void): Promise<void>;
}
