import type { Spent } from '@tribune/client-limits';
import type { AgentConfig } from '@tribune/config';
import type { ReceivedConfig } from '@tribune/enrolment/agent';
import type { AclMode } from '@tribune/model';
import type { BoundSocket, LogLevel, LogRecord, MetricReading, Readiness } from '@tribune/platform';
import type { Interval } from '@tribune/telemetry';
import type { AgentIdentity } from '../options/identity';

/** What a program of a family is to run. */
export interface Assignment {
  readonly config: AgentConfig;
  readonly identity: AgentIdentity;
  readonly received: ReceivedConfig | undefined;
  /** The descriptors of the open sockets that the process has got. */
  readonly sockets: readonly number[];
}

/** Listeners whose connections are counted for each client address. */
export type ConnectionKind = 'http' | 'grpc';
/** Open connections by client address; 0: none any more. */
export type ConnectionCounts = readonly (readonly [address: string, count: number])[];

/** What the head of a family does for its programs. Reloads and tokens reach them through their attachment to the owner. */
export interface HeadCalls {
  /** Returns the program's part of the configuration that is in force. */
  order(): Assignment;
  /** Returns what the files say. Only the owner has them read again, so all programs prepare the same reload. */
  readConfig(): AgentConfig | Promise<AgentConfig>;
  started(): void;
  /** The piece could not start. */
  failed(reason: string): void;
  readiness(readiness: Readiness): void;

  /** These events concern the whole agent. */
  reloaded(config: AgentConfig): void;
  received(received: ReceivedConfig): void;
  joined(): void;
  left(): void;
  gaveUp(reason: string): void;
  /** All programs must start again with this mode. */
  enforce(mode: AclMode): void;

  /** Metrics of all processes. */
  readings(names?: readonly string[]): Promise<readonly MetricReading[]>;
  /** The same under Consul's names. */
  interval(): Promise<Interval>;
  telemetry(): Promise<string>;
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

/** What a program does for the head of its family. */
export interface PieceCalls {
  /** The head passes its signals on with these three. */
  reload(): Promise<readonly string[]> | undefined;
  leave(): Promise<void> | undefined;
  announceRestart(): Promise<void> | undefined;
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
