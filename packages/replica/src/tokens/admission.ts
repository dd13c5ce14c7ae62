import { BoundedMap } from '@tribune/platform';

/** A default read needs a round trip even if its rows are here, so a copy pays later for it than for a stale read. */
const WEIGHTS = { once: 1, stale: 2 } as const;
const ADMITTED_WEIGHT = 3;
/** A topic that is read less often would be dropped before its next read. */
const REPEATED_MS = 60_000;
const REMEMBERED_MAX = 4_096;

/** Decides which topics are read often enough to be worth a subscription. */
export class Admission {
  private readonly recent = new BoundedMap<string, { readonly weight: number; readonly atMs: number }>({
    sizeMax: REMEMBERED_MAX,
  });

  /** Counts a read of a topic that the cache lacks, and returns whether the cache should take it. */
  admits(key: string, use: keyof typeof WEIGHTS, nowMs: number): boolean {
    const before = this.recent.get(key);
    const weight = WEIGHTS[use] + (before && nowMs - before.atMs <= REPEATED_MS ? before.weight : 0);
    this.recent.set(key, { weight, atMs: nowMs });
    return weight >= ADMITTED_WEIGHT;
  }

  sweep(nowMs: number): void {
    for (const [key, { atMs }] of this.recent) if (nowMs - atMs > REPEATED_MS) this.recent.delete(key);
  }
}
