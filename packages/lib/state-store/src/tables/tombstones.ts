import { isUnder, truncated, type StoredName } from '@tribune/tenancy';
import { sortKey } from './order';
import { RowTree, type KeyRange } from './row-tree';
import type { ReadTable, Table } from './table';
import type { TombstoneRow } from '../view/delta';

/**
 * Deleted keys, so that the index of a prefix does not decrease when its newest key is deleted. Old ones are reaped.
 */
export interface ReadTombstones extends ReadTable<TombstoneRow> {
  get(key: StoredName): TombstoneRow | undefined;
  withPrefix(prefix: StoredName): TombstoneRow[];
  /** Tombstones of trees that include the prefix. */
  treesAbove(prefix: StoredName): TombstoneRow[];
  /** The last revision at which something below this prefix was deleted; 0 if there is none. */
  maxIndexWithPrefix(prefix: StoredName): number;
}

export class TombstoneTable implements ReadTombstones, Table<TombstoneRow> {
  constructor(
    private readonly byKey = new RowTree<TombstoneRow>(),
    /** Key length → number of trees with a key of that length, or more after a cut: the lookups that {@link treesAbove} needs. */
    private treeLengths = new Map<number, number>(),
  ) {}

  get size(): number {
    return this.byKey.size;
  }

  get(key: StoredName): TombstoneRow | undefined {
    return this.byKey.get(sortKey(key));
  }

  find(like: TombstoneRow): TombstoneRow | undefined {
    return this.get(like.key);
  }

  withPrefix(prefix: StoredName): TombstoneRow[] {
    return this.byKey.collect(sortKey(prefix));
  }

  treesAbove(prefix: StoredName): TombstoneRow[] {
    const found: TombstoneRow[] = [];
    for (const length of this.treeLengths.keys()) {
      const row = length < prefix.length ? this.get(truncated(prefix, length)) : undefined;
      if (row?.tree && isUnder(row.key, prefix)) found.push(row);
    }
    return found;
  }

  maxIndexWithPrefix(prefix: StoredName): number {
    let max = 0;
    for (const row of this.treesAbove(prefix)) max = Math.max(max, row.index);
    this.byKey.each(sortKey(prefix), (row) => {
      if (row.index > max) max = row.index;
    });
    return max;
  }

  rows(): IterableIterator<TombstoneRow> {
    return this.byKey.rows();
  }

  put(row: TombstoneRow): TombstoneRow | undefined {
    const before = this.remove(row);
    this.byKey.set(sortKey(row.key), row);
    if (row.tree) this.count(row.key.length, 1);
    return before;
  }

  remove(like: TombstoneRow): TombstoneRow | undefined {
    const before = this.find(like);
    if (!before) return undefined;
    this.byKey.delete(sortKey(before.key));
    if (before.tree) this.count(before.key.length, -1);
    return before;
  }

  countIn(ranges: readonly KeyRange[], max: number): number {
    return this.byKey.countIn(ranges, max);
  }

  rowsIn(ranges: readonly KeyRange[]): IterableIterator<TombstoneRow> {
    return this.byKey.rowsIn(ranges);
  }

  /** Removes the tombstones in these ranges without reading them. */
  cut(ranges: readonly KeyRange[]): void {
    this.byKey.cut(ranges);
  }

  /** Takes over the tombstones of an earlier clone. */
  revertTo(earlier: TombstoneTable): void {
    this.byKey.revertTo(earlier.byKey);
    this.treeLengths = new Map(earlier.treeLengths);
  }

  clone(): TombstoneTable {
    return new TombstoneTable(this.byKey.clone(), new Map(this.treeLengths));
  }

  private count(length: number, by: 1 | -1): void {
    const count = (this.treeLengths.get(length) ?? 0) + by;
    if (count === 0) this.treeLengths.delete(length);
    else this.treeLengths.set(length, count);
  }
}
