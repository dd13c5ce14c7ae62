import type { Clock, Timer } from '@tribune/platform';
import { DeadlineHeap, type Deadline } from './deadline-heap';

/** Runs callbacks at their time with one timer of the clock. */
export class TimerQueue {
  private readonly deadlines = new DeadlineHeap();
  private timer: Timer | undefined;
  private timerDueMs = Infinity;

  constructor(private readonly clock: Clock) {}

  get size(): number {
    return this.deadlines.size;
  }

  /** Runs `callback` once after `delayMs`. It must not throw. */
  after(delayMs: number, callback: () => void): Deadline {
    return this.at(this.clock.monotonicMs() + Math.max(0, delayMs), callback);
  }

  /** The same at a time of the monotonic clock. */
  at(dueMs: number, callback: () => void): Deadline {
    const deadline = this.deadlines.add(dueMs, callback);
    if (deadline.dueMs < this.timerDueMs) this.arm(deadline.dueMs);
    return deadline;
  }

  private arm(dueMs: number): void {
    this.timer?.cancel();
    this.timerDueMs = dueMs;
    // If the timer fires early, nothing is due, and it is set again.
    const delayMs = Math.max(0, Math.ceil(dueMs - this.clock.monotonicMs()));
    this.timer = this.clock.setTimer(delayMs, () => this.turn());
  }

  private turn(): void {
    this.timer = undefined;
    // The timer is set once for all that the callbacks add.
    this.timerDueMs = -Infinity;
    for (const callback of this.deadlines.takeDue(this.clock.monotonicMs())) callback();
    this.timerDueMs = Infinity;
    const next = this.deadlines.nextMs();
    if (next !== undefined) this.arm(next);
  }

  /** Cancels the timer; nothing runs until the next `after`. */
  stop(): void {
    this.timer?.cancel();
    this.timer = undefined;
    this.timerDueMs = Infinity;
  }
}
