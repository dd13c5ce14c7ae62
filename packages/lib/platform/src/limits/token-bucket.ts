import type { Clock } from '../clock/clock';

export interface Rate {
  /** On average. */
  readonly perSecond: number;
  /** At once, after a pause. */
  readonly burst: number;
}

/** Limits how often something may happen. */
export class TokenBucket {
  private tokens: number;
  private atMs: number;

  constructor(
    private readonly rate: Rate,
    private readonly clock: Pick<Clock, 'monotonicMs'>,
  ) {
    this.tokens = rate.burst;
    this.atMs = clock.monotonicMs();
  }

  /** Whether it may happen now. */
  take(): boolean {
    this.refill();
    if (this.tokens < 1) return false;
    this.tokens -= 1;
    return true;
  }

  /** Counts what has already happened elsewhere. The bucket can owe up to one burst. */
  charge(count: number): void {
    this.refill();
    this.tokens = Math.max(-this.rate.burst, this.tokens - count);
  }

  private refill(): void {
    const nowMs = this.clock.monotonicMs();
    const { perSecond, burst } = this.rate;
    this.tokens = Math.min(burst, this.tokens + ((nowMs - this.atMs) / 1000) * perSecond);
    this.atMs = nowMs;
  }
}
