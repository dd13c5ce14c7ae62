import { sleep, type Clock } from '@tribune/platform';
import type { SigningRates } from '@tribune/model';
import { ApiError } from '@tribune/protocol';

/** A request waits this long for its turn, so that small batches succeed, and is refused otherwise. Milliseconds. */
const WAIT_MAX_MS = 500;
/** This applies where the configuration sets no limit. */
const CONCURRENT_MAX = 1_000;

/** Consul's `csr_max_per_second` and `csr_max_concurrent`: after a new root, all services ask for new certificates. */
export class SigningLimits {
  private nextMs = -Infinity;
  private running = 0;
  private readonly waiting: (() => void)[] = [];

  constructor(private readonly clock: Clock) {}

  /** Rejects with `RESOURCE_EXHAUSTED`. */
  async run<T>({ perSecond, concurrent }: SigningRates, sign: () => Promise<T>): Promise<T> {
    if (perSecond > 0) await this.pace(perSecond);
    await this.enter(perSecond <= 0 && concurrent > 0 ? concurrent : CONCURRENT_MAX);
    try {
      return await sign();
    } finally {
      this.running--;
      this.waiting.shift()?.();
    }
  }

  private async pace(perSecond: number): Promise<void> {
    const nowMs = this.clock.monotonicMs();
    const atMs = Math.max(nowMs, this.nextMs);
    if (atMs - nowMs > WAIT_MAX_MS) throw limitReached();
    this.nextMs = atMs + 1000 / perSecond;
    if (atMs > nowMs) await sleep(this.clock, atMs - nowMs);
  }

  private async enter(concurrent: number): Promise<void> {
    const untilMs = this.clock.monotonicMs() + WAIT_MAX_MS;
    while (this.running >= concurrent) {
      const leftMs = untilMs - this.clock.monotonicMs();
      if (leftMs <= 0 || this.waiting.length >= CONCURRENT_MAX) throw limitReached();
      await this.turn(leftMs);
    }
    this.running++;
  }

  private turn(waitMs: number): Promise<void> {
    return new Promise((resolve) => {
      const done = (): void => {
        timer.cancel();
        const at = this.waiting.indexOf(done);
        if (at >= 0) this.waiting.splice(at, 1);
        resolve();
      };
      const timer = this.clock.setTimer(waitMs, done);
      this.waiting.push(done);
    });
  }
}

/** Consul's sentence, which its clients compare. */
const limitReached = (): ApiError =>
  new ApiError({ code: 'RESOURCE_EXHAUSTED' }, 'Rate limit reached, try again later');
