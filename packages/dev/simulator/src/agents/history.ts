import type { KvOperation } from '../checkers/kv-history';

/**
 * Something that one writer keeps changing, each time to a higher version: a key's value, the address of an instance in
 * the catalog, a configuration entry, an intention, or a prepared query.
 */
export type Subject = 'key' | 'service' | 'entry' | 'intention' | 'query';

export interface Write {
  readonly subject: Subject;
  readonly version: number;
  readonly sentMs: number;
  /** Infinity if the writer never learned the outcome. Such a write may take effect at any time. */
  acknowledgedMs: number;
}

/** A version, a successful response without the subject, a refusal of the token, or any other failure. */
export type Outcome = number | 'empty' | 'denied' | 'failed';

export interface Reader {
  readonly subject: Subject;
  /** The interface and its mode, such as `GET /kv?stale`. */
  readonly via: string;
  readonly agent: string;
  readonly token: string;
}

/** A response, or a message of a stream. */
export interface Reading extends Reader {
  readonly isLinearizable: boolean;
  readonly sentMs: number;
  readonly receivedMs: number;
  readonly outcome: Outcome;
  /** The error, if there was one. */
  readonly text?: string;
}

/** A stream, or a series of blocking queries, until it fails or its client ends it. */
export interface Subscription extends Reader {
  /** Whether the manual says that it fails when its agent cannot learn of changes. */
  readonly failsWhenCutOff: boolean;
  readonly openedMs: number;
  closedMs: number;
  readonly readings: Reading[];
}

/** What one stream has delivered of the values that several clients wrote to a key at the same time. */
export interface Burst {
  readonly via: string;
  readonly sentMs: number;
  /** The acknowledged values. The last one was written after all others. */
  readonly written: readonly string[];
  readonly changes: { readonly value: string; readonly revision: number }[];
  /** A further snapshot tells the reader that it has missed changes. */
  snapshots: number;
}

/** The `X-Consul-Index` of a default read. */
export interface IndexReading {
  readonly path: string;
  readonly agent: string;
  readonly sentMs: number;
  readonly receivedMs: number;
  readonly index: number;
}

/** An HTTP request with the applications' token that got an error, or no response. */
export interface Failure {
  readonly request: string;
  readonly agent: string;
  readonly sentMs: number;
  readonly status: number;
  readonly text: string;
}

/** A token that existed for a while. Times that have not come are Infinity. */
export interface TokenLife {
  readonly creationSentMs: number;
  readonly createdMs: number;
  deletionSentMs: number;
  deletedMs: number;
}

/** The time in which a client may rely on its session or lease: until one TTL after it sent its last successful renewal. */
export interface Tenure {
  readonly kind: 'session' | 'lease';
  readonly holder: string;
  /** The node of a session. */
  readonly node?: string;
  /** When its creation was requested. */
  readonly sentMs: number;
  validUntilMs: number;
  /** When a renewal said that it had ended. */
  endedMs?: number;
  /** The key of its lock, unless that is the one of the raw requests. */
  readonly lock?: string;
  readonly fencingToken?: number | undefined;
  /** When the session got the lock, and when its client began to give it up. */
  lockedMs?: number;
  unlockedMs?: number;
}

/** What the watch of an application of the client library had at the end. */
export interface LastView {
  readonly application: string;
  /** The instances of those applications that it lacked. */
  readonly missing: readonly string[];
  /** The error that has ended its process. */
  readonly crash: string | undefined;
}

/** What an agent said about the cluster in a default read. */
export interface Census {
  readonly kind: 'voters' | 'members' | 'servers' | 'instances' | 'passing instances' | 'receivers of an event';
  readonly agent: string;
  readonly sentMs: number;
  readonly receivedMs: number;
  /** The names of the nodes; undefined if the request has failed. */
  readonly nodes: readonly string[] | undefined;
}

/** The time from the start of a fault of one machine until its end. */
export interface Outage {
  readonly agent: string;
  readonly kind: 'down' | 'lost disk';
  readonly fromMs: number;
  toMs: number;
}

/** A partition in which these agents reach a healthy majority of the servers, and nothing else is wrong. */
export interface Majority {
  readonly agents: readonly string[];
  readonly fromMs: number;
  readonly toMs: number;
}

/** A write at a server, and what that server said about the cluster's health at the same time. */
export interface Probe {
  readonly server: string;
  readonly sentMs: number;
  /** Infinity if the write has failed. */
  readonly writtenMs: number;
  readonly isHealthy: boolean;
}

/** A time in which the leader's entries cannot take their usual way, although the servers can still form a quorum. */
export interface Stall {
  readonly name: string;
  readonly fromMs: number;
  readonly toMs: number;
  readonly probes: readonly Probe[];
}

/** A request that may change something, from its start until its result or error. */
export interface WriteRequest {
  readonly request: string;
  readonly agent: string;
  readonly sentMs: number;
  readonly receivedMs: number;
}

/** The certificate that an agent gave to its service. */
export interface Leaf {
  readonly agent: string;
  readonly sentMs: number;
  readonly state: 'valid' | 'expired' | 'not yet valid' | 'untrusted' | 'missing';
}

/** A restore, or the loss of all servers' disks. What was written in this time may be gone. */
export interface Rollback {
  /** When the backup was requested. */
  readonly fromMs: number;
  /** Infinity if the operator never learned the outcome. */
  toMs: number;
  /** The servers had no state for a part of this time, so any response was possible. */
  readonly isRebuild: boolean;
  /** The versions that were certainly written after the backup and before its restore. */
  readonly undone: number[];
}

/** What an idle agent holds. */
export interface Resources {
  /** Those of a real process are unknown. */
  readonly timers?: number;
  readonly sockets: number;
  /** The entries of its Maps, Sets and arrays, by the line that created them. Those of a real process are unknown. */
  readonly entries?: Readonly<Record<string, number>>;
}

/** Everything that the applications of one run did and saw. The checkers know nothing else. */
export class History {
  readonly operations: KvOperation[] = [];
  readonly writes: Write[] = [];
  readonly readings: Reading[] = [];
  readonly subscriptions: Subscription[] = [];
  readonly bursts: Burst[] = [];
  readonly indexes: IndexReading[] = [];
  readonly failures: Failure[] = [];
  readonly tokens = new Map<string, TokenLife>();
  readonly tenures: Tenure[] = [];
  /** Applications wait for the locks with these keys until the end. */
  readonly contestedLocks: string[] = [];
  readonly lastViews: LastView[] = [];
  readonly censuses: Census[] = [];
  readonly leaves: Leaf[] = [];
  readonly outages: Outage[] = [];
  readonly majorities: Majority[] = [];
  readonly stalls: Stall[] = [];
  readonly writeRequests: WriteRequest[] = [];
  readonly rollbacks: Rollback[] = [];
  readonly resources: { readonly agent: string; readonly before: Resources; readonly after: Resources }[] = [];
  /** From this time on, the cluster must have recovered from all faults. */
  recoveredMs = Infinity;
  /** The workloads were told to end at this time. */
  endMs = Infinity;

  constructor(
    readonly servers: readonly string[],
    readonly agents: readonly string[],
  ) {}
}
