/** What a histogram has observed. */
export interface Distribution {
  /** Upper limits of the buckets; what is above the last one is in one more bucket. */
  readonly limits: readonly number[];
  /** Observations of each bucket, not cumulative. */
  readonly counts: ArrayLike<number>;
  readonly sum: number;
}

export function countOf({ counts }: Distribution): number {
  let count = 0;
  for (let bucket = 0; bucket < counts.length; bucket++) count += counts[bucket]!;
  return count;
}

/** What was observed after `earlier`. */
export function since(now: Distribution, earlier: Distribution | undefined): Distribution {
  if (!earlier) return now;
  const counts = Float64Array.from(now.counts, (count, bucket) => count - (earlier.counts[bucket] ?? 0));
  return { limits: now.limits, counts, sum: now.sum - earlier.sum };
}

/**
 * As `histogram_quantile` in Prometheus: observations are taken for evenly distributed within their bucket. Undefined if
 * nothing was observed.
 */
export function quantileOf(distribution: Distribution, share: number): number | undefined {
  const { limits, counts } = distribution;
  const rank = share * countOf(distribution);
  if (countOf(distribution) === 0) return undefined;
  let below = 0;
  let bucket = 0;
  while (bucket < limits.length && (counts[bucket] === 0 || below + counts[bucket]! < rank)) below += counts[bucket++]!;
  const from = limits[bucket - 1] ?? 0;
  const to = limits[bucket] ?? from;
  return counts[bucket]! > 0 ? from + ((to - from) * (rank - below)) / counts[bucket]! : from;
}
