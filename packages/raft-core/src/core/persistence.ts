/**
 * What goes to the disk, one batch at a time. While one is on its way the core works on; whatever comes meanwhile forms
 * the next batch (group commit). A message that rests on something not durable leaves with the batch that makes it so;
 * since batches follow one another, it is enough to hold it until no batch is left behind it.
 */
import { assert } from '@tribune/platform';
import { ownVoteIsDurable } from './candidate';
import type { LogIndex, LogPosition } from './message';
import type { Persist } from './ready';
import { maybeCommit } from './acknowledgement';
import { maybeEndRecovery } from './log-recovery';
import type { RaftState } from './state';

export class Persistence {
  /** Since the current batch was returned in a `Ready`. */
  ticks = 0;
  /** One entry can be larger than a batch may be. It then gets the time of this many batches. */
  weight = 1;
  private currentBatch: Persist | undefined;
  private notedIndex: LogIndex;

  constructor(
    private readonly state: RaftState,
    private readonly batchBytesMax: number,
  ) {
    this.notedIndex = state.log.commitIndex;
  }

  get isBusy(): boolean {
    return this.currentBatch !== undefined;
  }

  next(): Persist | undefined {
    if (this.currentBatch) return undefined;
    const { state } = this;
    const { log, pendingReset: reset } = state;
    const entries = log.slice(log.stableIndex + 1, log.lastIndex, this.batchBytesMax)!;
    maybeEndRecovery(state);
    const hardState = state.hardStateIsDurable ? undefined : state.hardState;
    const isRecovering = state.unsavedRecovery;
    if (entries.length === 0 && !hardState && !reset && isRecovering === undefined) {
      // Everything is durable already.
      state.messages.push(...state.durableMessages.splice(0));
      return undefined;
    }
    const isAll = log.stableIndex + entries.length === log.lastIndex;
    const thenSend = isAll ? state.durableMessages.splice(0) : [];
    state.pendingReset = undefined;
    this.ticks = 0;
    this.weight = Math.max(1, Math.ceil((entries[0]?.data.byteLength ?? 0) / this.batchBytesMax));
    this.currentBatch = { hardState, reset, entries, isRecovering, thenSend };
    return this.currentBatch;
  }

  /** Returns the last entry that is both committed and durable, if that has changed. */
  nextCommitted(): LogPosition | undefined {
    const { log, pendingReset } = this.state;
    const index = Math.min(log.commitIndex, log.stableIndex);
    // A snapshot that replaces the log counts as stable before its batch is.
    if (index <= this.notedIndex || pendingReset || this.currentBatch?.reset) return undefined;
    this.notedIndex = index;
    return { index, term: log.termAt(index)! };
  }

  done(batch: Persist): void {
    assert(this.currentBatch === batch, 'the current batch');
    this.currentBatch = undefined;
    const { state } = this;
    // A reset that waits for the next batch will delete these entries, even if the same ones were appended again.
    if (!state.pendingReset) state.log.stabilized(batch.entries);
    if (batch.isRecovering !== undefined) state.recoveryPersisted(batch.isRecovering);
    maybeEndRecovery(state);
    if (batch.hardState) {
      state.hardStatePersisted(batch.hardState);
      if (state.hardStateIsDurable) ownVoteIsDurable(state);
    }
    if (state.leadership) maybeCommit(state);
  }
}
