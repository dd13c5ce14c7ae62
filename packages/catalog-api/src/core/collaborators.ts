import type { Agent } from 'node:http';
import type { AccessControl } from '@tribune/acl';
import type { ClientLimits } from '@tribune/client-limits';
import type { Datacenters, PeerStreams } from '@tribune/federation';
import type {
  Clock,
  Logger,
  LogSource,
  Metrics,
  OtherConnections,
  Random,
  Security,
  TransportSecurity,
} from '@tribune/platform';
import type {
  AgentApi,
  AuthorityApi,
  JournalApi,
  MembershipApi,
  StateApi,
  Ways,
  PublicClient,
} from '@tribune/protocol';
import type { Permits, StoredAnswers, TenancySwitch } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import type { Telemetry } from '@tribune/telemetry';
import type { AuditSink } from './calls/audit-log';
import type { AgentControl, DnsRules, HttpAddress } from '../wiring/options';
import type { Watches } from './watch/watches';

/** What the front end works with. */
export interface CatalogApiCollaborators {
  /** HTTPS; undefined: none. */
  readonly https?: { readonly addresses: readonly HttpAddress[]; readonly security: TransportSecurity };
  readonly state: StateApi;
  readonly journal: JournalApi;
  readonly authority: AuthorityApi;
  readonly view: View;
  readonly membership: MembershipApi;
  readonly agent: AgentApi;
  readonly logSource: LogSource;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** The same metrics under Consul's names. */
  readonly telemetry: Telemetry;
  readonly control: AgentControl;
  /** It is started and stopped elsewhere. */
  readonly tenancy: TenancySwitch;
  /** @default no access control */
  readonly access?: AccessControl;
  /** On a server, shared with the other interfaces. They follow `view` while the HTTP API runs. @default its own */
  readonly clientLimits?: ClientLimits;
  /** Of clients, to other processes that serve the same ports. @default there are none */
  readonly otherConnections?: OtherConnections;
  /** Whether `limits.rpcRate`, which these processes share, allows a request now. @default this process has it for itself */
  readonly takeServerRequest?: () => Promise<boolean>;
  /** Returns what gets an event for each HTTP request. @default none */
  readonly audit?: () => AuditSink | undefined;
  /** The token of requests that have none (`acl.tokens.default`); '' for the anonymous one. */
  readonly userToken?: () => string;
  /** The token of what this agent itself writes (`acl.tokens.agent`). */
  readonly agentToken?: () => string;
  /** The token with which this datacenter follows the primary (`acl.tokens.replication`). */
  readonly replicationToken?: () => string;
  /** @default there is no DNS server */
  readonly dnsRules?: () => DnsRules | undefined;
  /** Connections to other datacenters, which are started and stopped elsewhere. @default there are none */
  readonly datacenters?: Datacenters;
  /** The streams of this server to peers. @default it has none */
  readonly peerStreams?: Pick<PeerStreams, 'revision' | 'heardMsOf'> | undefined;
  /** What is watched on this agent. @default with the default limits */
  readonly watches?: Watches;
  /** What the reads and watches of gRPC use instead. They also serve DNS, which waits while no server is known. */
  readonly forGrpc?: Partial<Pick<CatalogApiCollaborators, 'state' | 'journal' | 'view' | 'access'>>;
  /** Of connections to servers. @default 'plain' */
  readonly serverSecurity?: Security;
  /** Connections to servers, for an agent that answers nothing from a copy of the state. */
  readonly servers?: Agent;
  /** The gRPC API of these servers. */
  readonly publicApi?: PublicClient;
  /** Fetches the token of a gRPC call from the primary datacenter. @default this is the primary */
  readonly findToken?: ((secret: string) => Promise<void> | undefined) | undefined;
  /** Counts the requests of such an agent. */
  readonly ways?: Ways;
  /** What an agent with `servers` may answer from `view` after all. @default nothing */
  readonly permits?: Permits | undefined;
  /** What a client agent answers while no server responds. @default nothing */
  readonly stored?: StoredAnswers | undefined;
}
