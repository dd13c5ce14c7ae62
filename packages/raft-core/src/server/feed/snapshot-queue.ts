import type { Clock } from '@tribune/platform';

/** Snapshots may take this long in one turn of the event loop. Sending them takes about as long again. */
const SLICE_MS = 8;

/**
 * Paces the snapshots of all subscribers. When thousands of agents subscribe at once, their snapshots would otherwise block the
 * event loop for seconds, and with it Raft's heartbeats. A subscriber waits for one snapshot at a time, which bounds the queue.
 */
export class SnapshotQueue {
  private readonly waiting: (() => void)[] = [];
  private spentMs = 0;
  private isScheduled = false;

  constructor(private readonly clock: Clock) {}

  /**
   * Runs `take` at once if this turn has time left. A subscriber that has begun goes first, because it gets no changes until it
   * has all of its snapshots.
   */
  run<T>(take: () => T, hasBegun: boolean): Promise<T> {
    return new Promise((resolve, reject) => {
      const task = (): void => {
        try {
          resolve(take());
        } catch (error) {
          reject(error as Error);
        }
      };
      if (hasBegun) this.waiting.unshift(task);
      else this.waiting.push(task);
      this.runSlice();
    });
  }

  private runSlice(): void {
    while (this.waiting.length > 0 && this.spentMs < SLICE_MS) {
      const beganMs = this.clock.monotonicMs();
      this.waiting.shift()!();
      this.spentMs += this.clock.monotonicMs() - beganMs;
    }
    if (this.isScheduled || this.spentMs === 0) return;
    this.isScheduled = true;
    setImmediate(() => {
      this.isScheduled = false;
      this.spentMs = 0;
      this.runSlice();
    });
  }
}
