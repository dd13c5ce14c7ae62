import type { Clock } from '@tribune/platform';
import { noLeader } from '@tribune/replica';

/** A read gets this much longer than requests wait for a leader, which is enough to give up two silent servers. */
const MARGIN_MS = 18_000;
const TICK_MS = 1_000;

/** The deadlines form a ring, in the order in which they expire. A `Map` would cost each read a tenth of its CPU time. */
class Deadline {
  previous: Deadline = this;
  next: Deadline = this;

  constructor(
    readonly tick: number,
    public expire: (error: Error) => void,
  ) {}

  /** A deadline outside the ring is linked only to itself. */
  get isAlone(): boolean {
    return this.next === this;
  }

  insertBefore(next: Deadline): this {
    this.previous = next.previous;
    this.next = next;
    next.previous = this.previous.next = this;
    return this;
  }

  remove(): void {
    this.previous.next = this.next;
    this.next.previous = this.previous;
    this.previous = this.next = this;
  }
}

/** Any object can stand for a read, and then holds its deadline. */
type Limited = object & { deadline?: Deadline };

/**
 * Limits the sum of a read's waits: for its token, its topics, its fence, and the servers to which it is forwarded. All reads share
 * one timer. They count its ticks, so a pause of this process fails none of them.
 */
export class ReadDeadlines {
  /** It never expires, and the earliest deadline follows it. */
  private readonly ring = new Deadline(Infinity, () => undefined);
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
  begin(read: Limited, expire: Deadline['expire']): void {
    if (read.deadline?.isAlone === false) read.deadline.expire = expire;
    else read.deadline = new Deadline(this.tick + this.limitTicks, expire).insertBefore(this.ring);
    if (!this.isTicking) this.scheduleTick();
  }

  end(read: Limited): void {
    read.deadline?.remove();
  }

  /** Returns the outcome of a read, or rejects when its time is up. */
  limit<T>(outcome: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const read: Limited = {};
      const end = (): void => this.end(read);
      this.begin(read, reject);
      outcome.then(end, end);
      outcome.then(resolve, reject);
    });
  }

  private scheduleTick(): void {
    this.isTicking = !this.ring.isAlone;
    if (this.isTicking) this.clock.setTimer(TICK_MS, () => this.advance());
  }

  private advance(): void {
    this.tick++;
    this.scheduleTick();
    while (this.ring.next.tick <= this.tick) {
      const deadline = this.ring.next;
      deadline.remove();
      deadline.expire(noLeader());
    }
  }
}
