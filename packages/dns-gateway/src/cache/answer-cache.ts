import { BoundedMap, declareSize } from '@tribune/platform';
import type { Source } from '../catalog/catalog-reader';
import type { AnswerSet } from '../wire/answer-set';

export interface CachedAnswer {
  readonly set: AnswerSet;
  /** Each use keeps their watches open. */
  readonly sources: readonly Source[];
  /** Why the answer is empty, for the query log. */
  readonly reason: string | undefined;
}

export interface CacheBounds {
  readonly cachedAnswersMax: number;
  readonly cachedRecordsMax: number;
}

export const CACHED_ANSWERS = declareSize({ name: 'dns-gateway.cachedAnswers', default: 16_384, min: 1 });
export const CACHED_RECORDS = declareSize({ name: 'dns-gateway.cachedRecords', default: 100_000, min: 8 });

/** A cached record takes about this much memory. */
export const RECORD_BYTES = 1_024;

const recordsOf = ({ set }: CachedAnswer): number => 1 + set.groups.length + set.totals.additionalCount;

/**
 * Encoded answers by question. They are dropped when a source changes, and do not expire. There are two levels of maps, so that a
 * lookup needs no combined key. At the limit, the name that was stored first is dropped.
 */
export class AnswerCache {
  private readonly byName: BoundedMap<string, Map<number, CachedAnswer>>;
  private readonly dependents = new Map<string, Set<string>>();
  private count = 0;
  private records = 0;

  constructor(private readonly bounds: CacheBounds) {
    this.byName = new BoundedMap({
      sizeMax: bounds.cachedAnswersMax,
      onEvict: (types, name) => this.release(name, types),
    });
  }

  get size(): number {
    return this.count;
  }

  get(nameKey: string, type: number): CachedAnswer | undefined {
    const answer = this.byName.get(nameKey)?.get(type);
    if (answer) for (const { touch } of answer.sources) if (touch) touch.used = true;
    return answer;
  }

  put(nameKey: string, type: number, answer: CachedAnswer): void {
    const { cachedAnswersMax, cachedRecordsMax } = this.bounds;
    const records = recordsOf(answer);
    CACHED_ANSWERS.observe(this.count);
    CACHED_RECORDS.observe(this.records + records);
    if (records > cachedRecordsMax) return;
    const isFull = (): boolean => this.count >= cachedAnswersMax || this.records + records > cachedRecordsMax;
    while (isFull()) if (!this.byName.evictOldest()) return;
    let types = this.byName.get(nameKey);
    if (!types) this.byName.set(nameKey, (types = new Map()));
    const before = types.get(type);
    if (!before) this.count++;
    this.records += records - (before ? recordsOf(before) : 0);
    types.set(type, answer);
    for (const { dependency } of answer.sources) {
      const names = this.dependents.get(dependency) ?? new Set();
      this.dependents.set(dependency, names.add(nameKey));
    }
  }

  /** The source of this name has changed. */
  drop(dependency: string): void {
    const names = this.dependents.get(dependency);
    if (!names) return;
    this.dependents.delete(dependency);
    for (const name of names) this.forget(name);
  }

  clear(): void {
    this.byName.clear();
    this.dependents.clear();
    this.count = 0;
    this.records = 0;
  }

  private forget(nameKey: string): void {
    const types = this.byName.get(nameKey);
    this.byName.delete(nameKey);
    if (types) this.release(nameKey, types);
  }

  private release(nameKey: string, types: Map<number, CachedAnswer>): void {
    this.count -= types.size;
    for (const answer of types.values()) {
      this.records -= recordsOf(answer);
      for (const { dependency } of answer.sources) {
        const names = this.dependents.get(dependency);
        names?.delete(nameKey);
        if (names?.size === 0) this.dependents.delete(dependency);
      }
    }
  }
}
