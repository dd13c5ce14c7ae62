import { untilBeat, type Clock, type Timer } from '../clock/clock';
import { quantileOf } from './distribution';
import { LATENCY_BUCKETS, type Latency } from './latency';

/** The period, and how often the counts are noted for it. Milliseconds. */
const PERIOD_MS = 60_000;
const NOTE_MS = 5_000;

/**
 * Quantiles of the last minute. An observation costs nothing more: what the histogram counts is noted every five seconds, and
 * the difference is what was observed since.
 */
export class RecentLatency {
  /** The oldest first. */
  private notes: Float64Array[] = [];
  private timer: Timer | undefined;

  constructor(
    private readonly latency: Latency,
    private readonly clock: Clock,
  ) {}

  start(): void {
    this.notes = [this.latency.observed()];
    this.arm();
  }

  stop(): void {
    this.timer?.cancel();
  }

  /** Seconds, as `histogram_quantile` in Prometheus; undefined if nothing was observed. */
  quantile(share: number): number | undefined {
    const before = this.notes[0];
    if (!before) return undefined;
    const counts = this.latency.observed().map((count, bucket) => count - before[bucket]!);
    return quantileOf({ limits: LATENCY_BUCKETS, counts, sum: 0 }, share);
  }

  private arm(): void {
    this.timer = this.clock.setTimer(untilBeat(this.clock, NOTE_MS), () => {
      this.notes = [...this.notes, this.latency.observed()].slice(-PERIOD_MS / NOTE_MS);
      this.arm();
    });
  }
}
