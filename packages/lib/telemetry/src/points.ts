import { countOf, type Distribution } from '@tribune/platform';

/** As often as `count` the value was about `value`. */
export interface Point {
  readonly value: number;
  readonly count: number;
}

/**
 * One point for each bucket with observations, the lowest first. Within its bucket a value is not known: the middle is taken,
 * and all are scaled so that their sum is the one that was measured.
 */
export function pointsOf({ limits, counts, sum }: Distribution): readonly Point[] {
  const middles: Point[] = [];
  for (let bucket = 0; bucket < counts.length; bucket++) {
    const from = limits[bucket - 1] ?? 0;
    if (counts[bucket]! > 0) middles.push({ value: (from + (limits[bucket] ?? from)) / 2, count: counts[bucket]! });
  }
  const estimated = middles.reduce((total, { value, count }) => total + value * count, 0);
  const factor = estimated === 0 ? 0 : sum / estimated;
  return middles.map(({ value, count }) => ({ value: value * factor, count }));
}

/** The fields of Consul's in-memory sink. */
export interface Aggregate {
  readonly Count: number;
  /** A second. */
  readonly Rate: number;
  readonly Sum: number;
  readonly Min: number;
  readonly Max: number;
  readonly Mean: number;
  readonly Stddev: number;
}

export function aggregateOf(distribution: Distribution, seconds: number): Aggregate {
  const { sum: Sum } = distribution;
  const Count = Math.round(countOf(distribution));
  const points = pointsOf(distribution);
  const Mean = Count === 0 ? 0 : Sum / Count;
  const squares = points.reduce((total, { value, count }) => total + count * (value - Mean) ** 2, 0);
  const Stddev = Count > 1 ? Math.sqrt(squares / (Count - 1)) : 0;
  return { Count, Rate: Sum / seconds, Sum, Min: points[0]?.value ?? 0, Max: points.at(-1)?.value ?? 0, Mean, Stddev };
}
