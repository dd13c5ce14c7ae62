import type { Clock } from '@tribune/platform';
import { noLeader, outcomeUnknown } from '@tribune/replica';

/** A request gets this much longer than requests wait for a leader, which is enough to give up two silent servers. */
const MARGIN_MS = 18_000;
const TICK_MS = 1_000;

type RequestKind = 'read' | 'write';

/** Returns the error of a request whose time is up. A write can still be committed afterwards. */
export const overdue = (kind: RequestKind): Error =>
  kind === 'read' ? noLeader() : outcomeUnknown('the servers did not confirm it in time');

/** The deadlines form a ring, in the order in which they expire. A `Map` would cost each request a tenth of its CPU time. */
class Deadline {
  previous: Deadline = this;
  next: Deadline = this;

  constructor(
    readonly tick: number,
    public expire: () => void,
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

/** Any object can stand for a request, and then holds its deadline. */
type Limited = object & { deadline?: Deadline };

/**
 * Limits the sum of a request's waits: for its token, its topics, its fence, the servers to which it is forwarded, and its commit.
 * All requests share one timer. They count its ticks, so a pause of this process fails none of them.
 */
export class Deadlines {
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

  /** Calls `expire` unless the request ends in time. One that has begun already keeps its deadline. */
  begin(request: Limited, expire: Deadline['expire']): void {
    if (request.deadline?.isAlone === false) request.deadline.expire = expire;
    else request.deadline = new Deadline(this.tick + this.limitTicks, expire).insertBefore(this.ring);
    if (!this.isTicking) this.scheduleTick();
  }

  end(request: Limited): void {
    request.deadline?.remove();
  }

  /** Returns the outcome of a request, or rejects when its time is up. */
  limit<T>(outcome: Promise<T>, kind: RequestKind): Promise<T> {
    return new Promise((resolve, reject) => {
      const request: Limited = {};
      const end = (): void => this.end(request);
      this.begin(request, () => reject(overdue(kind)));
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
      deadline.expire();
    }
  }
}
