import type { Clock } from '@tribune/platform';
import { noLeader } from '@tribune/replica';

/** A read gets this much longer than requests wait for a leader, which is enough to give up two silent servers. */
const MARGIN_MS = 18_000;
const TICK_MS = 1_000;

interface Deadline {
  readonly tick: number;
  expire: (error: Error) => void;
}

/**
 * Limits the sum of a read's waits: for its token, its topics, its fence, and the servers to which it is forwarded. All reads share
 * one timer. They count its ticks, so a pause of this process fails none of them.
 */
export class ReadDeadlines {
  /** The earliest deadline comes first. */
  private readonly deadlines = new Map<object, Deadline>();
  private readonly limitTicks: number;
  private tick = 0;
  private isTicking = false;

  constructor(
    private readonly clock: Clock,
    leaderHoldMs: number,
  ) {
    this.limitTicks = Math.ceil((leaderHoldMs + MARGIN_MS) / TICK_MS);
  }

  /** Calls `expire` unless the read ends in time. A read that has begun already keeps its deadline. */
  begin(read: object, expire: Deadline['expire']): void {
    const deadline = this.deadlines.get(read);
    if (deadline) deadline.expire = expire;
    else this.deadlines.set(read, { tick: this.tick + this.limitTicks, expire });
    if (!this.isTicking) this.scheduleTick();
  }

  end(read: object): void {
    this.deadlines.delete(read);
  }

  /** Returns the outcome of a read, or rejects when its time is up. */
  limit<T>(outcome: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const end = (): void => this.end(outcome);
      this.begin(outcome, reject);
      outcome.then(end, end);
      outcome.then(resolve, reject);
    });
  }

  private scheduleTick(): void {
    this.isTicking = this.deadlines.size > 0;
    if (this.isTicking) this.clock.setTimer(TICK_MS, () => this.advance());
  }

  private advance(): void {
    this.tick++;
    this.scheduleTick();
    for (const [read, { tick, expire }] of this.deadlines) {
      if (tick > this.tick) return;
      this.deadlines.delete(read);
      expire(noLeader());
    }
  }
}
