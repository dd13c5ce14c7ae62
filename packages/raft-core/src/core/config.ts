import type { Size } from '@tribune/platform';
import type { Configuration, HardState, LogIndex, LogPosition, ServerId, SnapshotMeta, Term } from './message';

/** Configuration of the core. Times are in ticks, sizes in bytes. */
export interface RaftConfig {
  readonly id: ServerId;
  /** Shortest election timeout; each timeout is random in [1, 2) times this. */
  readonly electionTicks: number;
  readonly heartbeatTicks: number;
  /** How long the clocks of servers without work stand still between two heartbeats (R25). 0 or absent: they never do. */
  readonly quiesceTicks?: number;
  /** Size limit of one append message, which carries at least one entry. */
  readonly appendBytesMax: number | Size;
  readonly inflightAppendsMax: number | Size;
  /** A follower that has answered an append in less gets small ones only one at a time (R18). 0 or absent: none does. */
  readonly nearMs?: number;
  /** Bytes proposed but not applied; above the limit proposals are refused (R17). */
  readonly uncommittedBytesMax: number;
  /** Size limit of one write to the log. Bounds how long encoding it blocks the event loop. */
  readonly persistBytesMax: number;
  /** Size limit of one batch for the state machine. */
  readonly applyEntriesMax: number | Size;
  readonly applyBytesMax: number;
  /** Durable and applied entries kept in memory for followers. */
  readonly cacheBytesMax: number | Size;
  /** A learner that lacks more entries than this is not promoted (R12). */
  readonly promotionLagMax: number;
  /** A leader is stalled if entries wait for this long and it commits none (R32). */
  readonly stallTicks: number;
  /**
   * How long the answers of a quorum allow the leader to serve reads without asking again (R8). 0 or absent: it always
   * asks.
   */
  readonly leaseMs?: number;
}

/** Where each term begins, ascending by index: gives the term of every entry without holding the entries. */
export interface TermStart {
  readonly term: Term;
  readonly index: LogIndex;
}

/** The state that survived a restart. */
export interface PersistentState {
  readonly hardState: HardState;
  readonly base: LogPosition;
  readonly lastIndex: LogIndex;
  readonly termStarts: readonly TermStart[];
  readonly configurations: readonly { readonly index: LogIndex; readonly configuration: Configuration }[];
  /** The newest snapshot. */
  readonly snapshot?: SnapshotMeta;
  /** The entries up to here are committed, and are applied without a leader (S9). @default those of the snapshot */
  readonly commitIndex?: LogIndex;
  /** The state machine is still loading that snapshot, and `Raft.restored` will follow. @default it has loaded it */
  readonly isRestoring?: boolean;
  /** The log has to be recovered: see `RestoredLog.missingUpTo`. */
  readonly missingUpTo?: LogIndex;
}

export const emptyState: PersistentState = {
  hardState: { term: 0, votedFor: undefined },
  base: { index: 0, term: 0 },
  lastIndex: 0,
  termStarts: [],
  configurations: [],
};
