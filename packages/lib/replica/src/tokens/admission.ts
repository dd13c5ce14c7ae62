import { BoundedMap } from '@tribune/platform';

/** A topic that is read less often would be dropped before its next read. */
const REPEATED_MS = 60_000;
/** With more misses between two reads of a topic, they are part of a scan, whose topics must come a third time. */
const DISTANCE_MAX = 256;
const REMEMBERED_MAX = 4_096;

interface Miss {
  readonly number: number;
  readonly atMs: number;
  readonly isRepeated: boolean;
}

/** Decides which topics are read often enough to be worth a subscription. */
export class Admission {
  private readonly latest = new BoundedMap<string, Miss>({ sizeMax: REMEMBERED_MAX });
  private misses = 0;

  /** Counts a read of a topic that the cache lacks, and returns whether the cache should take it. */
  admits(key: string, nowMs: number): boolean {
    const before = this.latest.get(key);
    const isRepeated = before !== undefined && nowMs - before.atMs <= REPEATED_MS;
    this.latest.set(key, { number: ++this.misses, atMs: nowMs, isRepeated });
    return isRepeated && (before.isRepeated || this.misses - before.number <= DISTANCE_MAX);
  }

  sweep(nowMs: number): void {
    for (const [key, { atMs }] of this.latest) if (nowMs - atMs > REPEATED_MS) this.latest.delete(key);
  }
}
