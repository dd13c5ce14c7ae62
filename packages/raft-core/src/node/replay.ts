import type { LogIndex } from '../core/message';
import type { RecoveredState } from './recovery';

/** Follows a starting server until it has applied the entries that it knew to be committed when it stopped (S9). */
export class Replay {
  /** False if the server's disk lacks some of those entries, or does not say which they were. */
  isComplete = false;
  private pending: { readonly index: LogIndex; readonly resolve: () => void } | undefined;

  /** Resolves when those entries are applied, or the server has stopped. */
  begin({ commitIndex: index = 0, snapshot, hasAllCommitted }: RecoveredState): Promise<void> {
    this.isComplete = hasAllCommitted;
    if (index <= (snapshot?.index ?? 0)) return Promise.resolve();
    return new Promise((resolve) => (this.pending = { index, resolve }));
  }

  applied(index: LogIndex): void {
    if (this.pending && index >= this.pending.index) this.end();
  }

  end(): void {
    this.pending?.resolve();
    this.pending = undefined;
  }
}
