/**
 * Log entries and the messages between servers. Plain readonly records; the transport converts them to `raft.v1`, and
 * the log store to its own format.
 */

/** Permanent identity of a server (R13): a server that lost its disk never returns under its old id. */
export type ServerId = string;
/** Starts at 1; 0 means "before any term". At most {@link TERM_MAX}. */
export type Term = number;
/** Starts at 1; 0 means "before the first entry". At most {@link INDEX_MAX}. */
export type LogIndex = number;

/** An election every 100 ms reaches this after 13 years. A higher term is an error, and would end all elections if it spread. */
export const TERM_MAX = 2 ** 32 - 1;
/** The next election needs a higher term. */
export const allowsElection = (term: Term): boolean => term < TERM_MAX;
/** Leaves room for additions to an index: all results are exact. */
export const INDEX_MAX = 2 ** 52;

export type EntryKind = 'command' | 'noop' | 'configuration';

export interface Entry {
  readonly index: LogIndex;
  readonly term: Term;
  readonly kind: EntryKind;
  readonly data: Uint8Array;
}

/** A position in the log with its term: two logs with the same entry at a position are equal up to it. */
export interface LogPosition {
  readonly index: LogIndex;
  readonly term: Term;
}

/** Must be durable before any message that depends on it is sent (R1). */
export interface HardState {
  readonly term: Term;
  readonly votedFor: ServerId | undefined;
}

interface Envelope {
  readonly from: ServerId;
  readonly to: ServerId;
  readonly term: Term;
}

/** `preVote` asks without changing any term (R4). `transfer` overrides the protection of the current leader (R6). */
export interface VoteRequest extends Envelope {
  readonly type: 'voteRequest';
  readonly preVote: boolean;
  readonly transfer: boolean;
  readonly last: LogPosition;
}

/** A granted pre-vote carries the term of the request, a rejection the voter's own. */
export interface VoteResponse extends Envelope {
  readonly type: 'voteResponse';
  readonly preVote: boolean;
  readonly granted: boolean;
}

export interface Append extends Envelope {
  readonly type: 'append';
  readonly previous: LogPosition;
  readonly entries: readonly Entry[];
  readonly commitIndex: LogIndex;
  /** It has no entries and only tells the commit index: a follower that accepts it does not answer. */
  readonly isNotice?: boolean;
}

/** The follower's log equals the leader's up to `matchIndex`, durably. */
export interface AppendAccepted extends Envelope {
  readonly type: 'appendAccepted';
  readonly matchIndex: LogIndex;
}

/** `rejected` repeats `previous.index`; `hint` is the last place where the logs may still agree (R15). */
export interface AppendRejected extends Envelope {
  readonly type: 'appendRejected';
  readonly rejected: LogIndex;
  readonly hint: LogPosition;
}

/** `commitIndex` never exceeds what the receiver is known to hold; `readToken` 0 when no read waits. */
export interface Heartbeat extends Envelope {
  readonly type: 'heartbeat';
  readonly commitIndex: LogIndex;
  /** Present if the leader has committed more than the receiver has confirmed. It only tells the receiver that it lags. */
  readonly leaderCommitIndex?: LogIndex;
  readonly readToken: number;
  /** Answers the recovery request with this id: the log must be restored up to this index. */
  readonly recovery?: { readonly id: number; readonly upTo: LogIndex };
  /** The leader's clock stands still for this time, see `quiescence.ts`. */
  readonly quiesceTicks?: number;
  /** The receiver may send a {@link ReadRequest}. */
  readonly answersReads?: boolean;
  /** Entries have waited for too long, and none was committed; see `stall.ts`. */
  readonly isStalled?: boolean;
}

export interface HeartbeatResponse extends Envelope {
  readonly type: 'heartbeatResponse';
  readonly readToken: number;
  /** Not 0 while the sender recovers its log, see `log-recovery.ts`. */
  readonly recoveryId: number;
  /** Servers that cannot quiesce omit it. */
  readonly canQuiesce?: boolean;
  /** The sender has received entries that are not on its disk yet. */
  readonly isWriting?: boolean;
}

/** A follower asks for a read index, see `follower-reads.ts`. */
export interface ReadRequest extends Envelope {
  readonly type: 'readRequest';
  readonly token: number;
}

/** `index` is committed, and its entry is of this term. */
export interface ReadAnswer extends Envelope {
  readonly type: 'readAnswer';
  readonly token: number;
  readonly index: LogIndex;
}

/** Announces a snapshot that was received, verified and synced. The data is sent on a separate stream. */
export interface InstallSnapshot extends Envelope {
  readonly type: 'installSnapshot';
  readonly snapshot: SnapshotMeta;
}

/** Start an election now: the leader transfers leadership. */
export interface TimeoutNow extends Envelope {
  readonly type: 'timeoutNow';
}

export type Message =
  | VoteRequest
  | VoteResponse
  | Append
  | AppendAccepted
  | AppendRejected
  | Heartbeat
  | HeartbeatResponse
  | ReadRequest
  | ReadAnswer
  | InstallSnapshot
  | TimeoutNow;

/** One server in a configuration entry. The address may change; the id is the identity. */
export interface Server {
  readonly id: ServerId;
  readonly address: string;
}

/**
 * The members. `outgoing` is empty except in a joint configuration, where every decision needs a majority of `voters`
 * AND a majority of `outgoing` (thesis §4.3). Learners receive the log and are not counted.
 */
export interface Configuration {
  readonly voters: readonly Server[];
  readonly outgoing: readonly Server[];
  readonly learners: readonly Server[];
  /**
   * Set by the recovery of a lost quorum. The most up-to-date server must win the next election, also if the others are a
   * majority: their snapshots cannot replace its own. That leader ends this state.
   */
  readonly needsAllVotes?: boolean;
}

/** What a snapshot replaces: the log up to `index`, and the configuration that was committed there (R10). */
export interface SnapshotMeta extends LogPosition {
  readonly configuration: Configuration;
}
