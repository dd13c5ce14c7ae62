import { assert, type Clock, type Timer } from '@tribune/platform';
import { EventHeap } from './event-heap';

/**
 * A clock that moves only when a test calls `advance`. Timers run inside that call in order of their time. Timers that are
 * set meanwhile run in the same call if they are due. A callback sees the time at which it is due.
 *
 *     const clock = new SimClock();
 *     const service = create(options, { clock });
 *     clock.advance(15_000);          // everything that happens within fifteen seconds has happened
 */
export class SimClock implements Clock {
  private readonly events = new EventHeap();

  /** @param epochMs wall time at the start: 2020-01-01T00:00:00Z, a fixed date, so that output is the same in every run */
  constructor(private readonly epochMs = 1_577_836_800_000) {}

  monotonicMs(): number {
    return this.events.nowMs;
  }

  wallMs(): number {
    return this.epochMs + this.events.nowMs;
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    return this.events.at(this.events.nowMs + delayMs, callback);
  }

  /** Moves time forward and runs what is due on the way. */
  advance(spanMs: number): void {
    assert(spanMs >= 0, 'time cannot go back');
    this.events.runUntil(this.events.nowMs + spanMs);
  }

  /** Like `advance`, for asynchronous code: promises settle after each timer. */
  async elapse(spanMs: number): Promise<void> {
    const endMs = this.events.nowMs + spanMs;
    await settle();
    while (this.events.runNext(endMs)) await settle();
  }

  /** Number of timers that have not run. A stopped component must leave none. */
  get pending(): number {
    return this.events.pending;
  }
}

/** Waits for one turn of the real event loop, in which all settled promises continue. */
function settle(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
