import type { Random } from '@tribune/platform';

/** A service often registers just before it listens, so its first run waits for a tenth of the interval, and at most this long. */
const EARLIEST_MS = 1_000;
/** First runs are spread until this time, which grows with the number of those that wait. */
const LATEST = { minMs: 2_000, eachMs: 4, maxMs: 5_000 };
const CROWD = 100;

export interface FirstRun {
  readonly delayMs: number;
  /** Many other checks begin at about the same time. */
  readonly isInCrowd: boolean;
  /** Must be called once, when it begins or is cancelled. */
  end(): void;
}

/** Chooses when new and changed checks run: soon, but not all in the same instant. */
export class FirstRuns {
  private waiting = 0;

  constructor(private readonly random: Random) {}

  add(intervalMs: number): FirstRun {
    const earliestMs = Math.min(EARLIEST_MS, intervalMs / 10);
    const latestMs = Math.min(intervalMs, LATEST.maxMs, LATEST.minMs + LATEST.eachMs * this.waiting);
    return {
      delayMs: earliestMs + this.random.next() * (latestMs - earliestMs),
      isInCrowd: ++this.waiting > CROWD,
      end: () => void this.waiting--,
    };
  }
}
