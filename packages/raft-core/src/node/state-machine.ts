import type { LogIndex } from '../core/message';

/**
 * The replicated state. `apply` is total and deterministic: for an invalid command it returns a result that says so. An
 * exception is a bug and stops the node, since the replicas would differ.
 */
export interface StateMachine {
  /** Called once per command in index order, each index at most once per process. The proposer gets the result. */
  apply(index: LogIndex, command: Uint8Array): unknown;
  /**
   * Called after a series of `apply` calls (at least one entry, maybe no command): everything up to `index` was
   * applied.
   */
  appliedBatch?(index: LogIndex): void;
  /**
   * The state at the last applied index, captured immediately; `chunks` is read while later commands are applied.
   * `restore` receives the same chunks. Each must fit into one message between peers (well below 4 MiB) and take at
   * most a few milliseconds to create.
   */
  snapshot(): { readonly index: LogIndex; readonly chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array> };
  /** The volume of the commands so far that have carried the rows of backups, and whether a backup is still arriving. */
  readonly backups?: { readonly bytes: number; readonly isArriving: boolean };
  /** Replaces the state by a snapshot. `apply` is not called until the promise resolves. */
  restore(chunks: AsyncIterable<Uint8Array>, index: LogIndex): Promise<void>;
}
