import { systemClock } from '../clock/clock';

/** Computation time of all queries together per event loop iteration. Milliseconds. */
export const SLICE_MS = 3;
/**
 * A write takes several iterations on the leader, and would wait for a slice in each. So further iterations pass between two
 * slices, as long as they are short.
 */
const BETWEEN_SLICES = { iterations: 3, ms: 1 };

/**
 * Schedules long computations on the event loop round-robin: one time slice per iteration in total, so that heartbeats and
 * short requests wait for at most one slice, however many queries run. The slices go to owners in turn, so one with many
 * computations gets no more time than one with a single long one.
 */
export class EventLoopTurns {
  private readonly waiting = new Map<object | undefined, (() => void)[]>();
  private leftMs = SLICE_MS;
  private isScheduled = false;

  /** The time slice of this iteration is used up. */
  get isSpent(): boolean {
    return this.leftMs <= 0;
  }

  /** Adds computation time. Small amounts accumulate over iterations, so that a short query needs no timer. */
  charge(ms: number): void {
    this.leftMs -= ms;
    if (this.isSpent) this.schedule();
  }

  /** Resolves when the caller may use a time slice. The process's own computations have no owner. */
  next(owner?: object): Promise<void> {
    return new Promise((resolve) => {
      const own = this.waiting.get(owner);
      if (own) own.push(resolve);
      else this.waiting.set(owner, [resolve]);
      this.schedule();
    });
  }

  private schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    setImmediate(() => this.beginAfter(BETWEEN_SLICES.iterations, systemClock.monotonicMs() + BETWEEN_SLICES.ms));
  }

  private beginAfter(iterations: number, untilMs: number): void {
    const pauses = iterations > 0 && this.isSpent && this.waiting.size > 0 && systemClock.monotonicMs() < untilMs;
    if (pauses) setImmediate(() => this.beginAfter(iterations - 1, untilMs));
    else void this.begin();
  }

  /** Short computations share a slice. */
  private async begin(): Promise<void> {
    this.leftMs = SLICE_MS;
    for (const [owner, own] of this.waiting) {
      while (!this.isSpent && own.length > 0) {
        own.shift()!();
        // The resumed computation runs and charges its time before this continues.
        await new Promise((resolve) => process.nextTick(resolve));
      }
      this.waiting.delete(owner);
      if (own.length > 0) this.waiting.set(owner, own);
      if (this.isSpent) break;
    }
    this.isScheduled = false;
    if (this.waiting.size > 0 || this.isSpent) this.schedule();
  }
}

/** Shared by all long computations in this process. */
export const eventLoopTurns = new EventLoopTurns();
