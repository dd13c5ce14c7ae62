import type { Spent } from '@tribune/client-limits';
import type { AgentConfig, PieceName } from '@tribune/config';
import type { BoundSocket, Interval, IssuedCertificate, LogLevel, LogRecord, MetricReading } from '@tribune/platform';
import type { AgentTokenName, ComponentStatus, ControlApi, ProgramMetrics } from '@tribune/protocol';
import type { AgentIdentity } from '../options/identity';

/** What a process is to run: some pieces of its agent, with the configuration that is in force. */
export interface WorkerAssignment {
  readonly config: AgentConfig;
  readonly identity: AgentIdentity;
  readonly neighbours: Neighbours;
  /** That of the agent, if servers issue it. */
  readonly issued: IssuedCertificate | undefined;
  /** The descriptors of the open sockets that the process has got. */
  readonly sockets: readonly number[];
}

/** Where an agent now calls the pieces of other programs, and which of these addresses are the RPC ports of other servers. */
export interface Neighbours {
  readonly addresses: Partial<Readonly<Record<PieceName, readonly string[]>>>;
  readonly otherServers: readonly string[];
}

/** Listeners whose connections are counted for each client address. */
export type ConnectionKind = 'http' | 'grpc';
/** Open connections by client address; 0: none any more. */
export type ConnectionCounts = readonly (readonly [address: string, count: number])[];

/** What an agent does for the processes that it has started. */
export interface AgentCalls extends ControlApi {
  order(): WorkerAssignment;
  started(): void;
  /** The process reports whether it has lost the catalog. */
  cutOff(isCutOff: boolean): void;
  components(): Promise<readonly ComponentStatus[]>;
  /** The same only for this agent, without pieces that other programs have started. */
  reloadHere(): Promise<readonly string[]>;
  setTokenHere: ControlApi['setToken'];
  /** The pieces could not start, or cannot go on. */
  failed(reason: string): void;
  /** For the listeners of all processes. */
  useIssued(issued: IssuedCertificate): void;
  /** Metrics of all processes. */
  readings(names?: readonly string[]): Promise<readonly MetricReading[]>;
  /** The same for the piece that serves the API in another program. */
  metricsHere(names?: readonly string[]): Promise<ProgramMetrics>;
  /** The same under Consul's names. */
  interval(): Promise<Interval>;
  telemetry(): Promise<string>;
  /** A line for the audit log. */
  audit(line: string): void;
  connections(kind: ConnectionKind, counts: ConnectionCounts): void;
  /** This process has accepted requests that count for rate limits. */
  spent(spent: readonly Spent[]): void;
  /** Whether `limits.rpc_rate` allows a request now, which then counts. */
  takeServerRequest(): boolean;
  /** From now on the process gets the lines of all logs, with this number. */
  followLog(follower: number, level: LogLevel): void;
  unfollowLog(follower: number): void;
  /** A line of this process, for who follows with `key`. */
  logged(key: string, record: LogRecord): void;
}

/** What these processes do for their agent. */
export interface PieceCalls {
  /** Returns the problems that would prevent a reload, and changes nothing. */
  checkReload(config: AgentConfig): Promise<readonly string[]>;
  reload(config: AgentConfig): Promise<readonly string[]>;
  setToken(name: AgentTokenName, secret: string): void;
  useIssued(issued: IssuedCertificate): void;
  useNeighbours(neighbours: Neighbours): void;
  /** Returns unless the event loop hangs. */
  respond(): void;
  sockets(): readonly BoundSocket[];
  /** Metrics of this process. */
  readings(names?: readonly string[]): Promise<readonly MetricReading[]>;
  logged(follower: number, record: LogRecord): void;
  /** Has the process send its lines with this key; undefined: no longer. */
  forwardLog(key: string, level: LogLevel | undefined): void;
  /** Another process has accepted requests that count for rate limits. */
  spent(spent: readonly Spent[]): void;
  /** What another process counts; undefined: it has ended. */
  connections(process: number, kind: ConnectionKind, counts: ConnectionCounts | undefined): void;
}
