import { countOf, since, type Distribution } from '@tribune/platform';

interface Known {
  readonly timed: Distribution;
  readonly count: number;
  /** How the last ones that were timed are distributed. */
  readonly shape: Distribution;
  readonly total: Distribution;
}

/** Everything was counted, a part was timed: what is new takes as long as the new ones that were timed. */
export class Extrapolation {
  private readonly known = new Map<string, Known>();

  /** All `count` until now. Its numbers never fall. Undefined if none was timed yet. */
  of(key: string, timed: Distribution, count: number): Distribution | undefined {
    const before = this.known.get(key);
    const recent = since(timed, before?.timed);
    const shape = countOf(recent) > 0 ? recent : before?.shape;
    if (!shape) return undefined;
    const added = scaled(shape, (count - (before?.count ?? 0)) / countOf(shape));
    const total = before ? sum(before.total, added) : added;
    this.known.set(key, { timed, count, shape, total });
    return total;
  }
}

const scaled = ({ limits, counts, sum }: Distribution, factor: number): Distribution => ({
  limits,
  counts: Array.from(counts, (count) => count * factor),
  sum: sum * factor,
});

const sum = (a: Distribution, b: Distribution): Distribution => ({
  limits: a.limits,
  counts: Array.from(a.counts, (count, bucket) => count + b.counts[bucket]!),
  sum: a.sum + b.sum,
});
