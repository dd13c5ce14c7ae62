import type { Configuration, Entry, HardState, LogIndex, LogPosition, Term } from '../core/message';

/** A snapshot as the log needs it: where it ends, and the configuration in force there if that is known. */
export type SnapshotPosition = LogPosition & { readonly configuration?: Configuration };

/** One group commit: everything in it becomes durable together or not at all (S1). */
export interface LogBatch {
  readonly hardState?: HardState;
  /** Contiguous. Appending at an index removes all stored entries at and after it. */
  readonly entries: readonly Entry[];
  /** A snapshot replaced the whole log: remove all entries; the next one follows this position. */
  readonly reset?: SnapshotPosition;
  /** Sets or, with 0, clears {@link RestoredLog.missingUpTo}; absent: unchanged. */
  readonly missingUpTo?: LogIndex;
}

/** State of the log when it was opened: all that the core needs, without the entries themselves. */
export interface RestoredLog {
  readonly hardState: HardState;
  /** The entry before the first one kept; {0, 0} for a log that was never compacted. */
  readonly base: LogPosition;
  readonly lastIndex: LogIndex;
  /** Where each term begins, ascending: with `base` it gives the term of every entry. */
  readonly termStarts: readonly { readonly term: Term; readonly index: LogIndex }[];
  readonly configurations: readonly { readonly index: LogIndex; readonly configuration: Configuration }[];
  /**
   * Set while this server must not vote: a leader has to restore its log first. Either entries up to this index were durable
   * here and are missing or damaged (S3), or the log is new and this server may have had another one before.
   */
  readonly missingUpTo?: LogIndex;
  /** The last entry that was noted as committed. The log may have lost it since. */
  readonly committed?: LogPosition;
  /** There was neither a log nor a trace of an earlier one. */
  readonly isNew: boolean;
  /** This server was the only voter: no other server can restore its log. */
  readonly isSoleVoter: boolean;
  /** Entries removed from the end, as their batch never became durable; for the log line. */
  readonly hasTornTail: boolean;
  /** Why entries are missing; for the log line. */
  readonly damage?: unknown;
}

/**
 * A durable log. After `append` was rejected once, the disk cannot be trusted: all later calls fail with the same error
 * (S4), and the process must stop.
 */
export interface LogStore {
  /** Reads and verifies everything; must be awaited before any other call. */
  open(): Promise<RestoredLog>;
  /** Resolves when the batch is durable. Calls do not overlap. */
  append(batch: LogBatch): Promise<void>;
  /**
   * Remembers that this durable entry is committed, without waiting for the disk (S9). That outlasts the process at once, and a power
   * cut once the next batch is durable.
   */
  noteCommit(position: LogPosition): void;
  /**
   * Verified entries from `from` to at most `to`, limited to `bytesMax` but at least one; none when `from` was
   * compacted.
   */
  read(from: LogIndex, to: LogIndex, bytesMax: number): Promise<readonly Entry[]>;
  /** Deletes the entries up to `index`, which a durable snapshot includes, and frees their disk space. */
  compact(index: LogIndex): Promise<void>;
  /** Free disk space in bytes (S5). */
  freeBytes(): Promise<number>;
  /** The size of the disk in bytes. A store without a disk has none. */
  diskBytes?(): Promise<number>;
  close(): Promise<void>;
}
