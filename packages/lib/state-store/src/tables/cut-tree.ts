import type { KvEntry } from '@tribune/model';
import type { Tenant } from '@tribune/tenancy';
import type { TombstoneRow } from '../view/delta';
import type { KvTable } from './kv';
import { SEPARATOR, sortKey } from './order';
import { prefixRange, type KeyRange } from './row-tree';
import type { Tables } from './tables';
import type { TombstoneTable } from './tombstones';

type KeyTables = Pick<Tables, 'kv' | 'tombstones'>;

/** The keys and tombstones that a large recursive delete has removed. They stay in copies of their tables, where anyone can look them up. */
export class CutTree {
  private constructor(
    private readonly ranges: readonly KeyRange[],
    private readonly before: { readonly kv: KvTable; readonly tombstones: TombstoneTable },
    private readonly kvAfter: KvTable,
  ) {}

  /** Removes the rows in these ranges from the tables. */
  static outOf({ kv, tombstones }: KeyTables, ranges: readonly KeyRange[]): CutTree {
    const before = { kv: kv.clone(), tombstones: tombstones.clone() };
    kv.cut(ranges);
    tombstones.cut(ranges);
    return new CutTree(ranges, before, kv.clone());
  }

  get keyCount(): number {
    return this.before.kv.size - this.kvAfter.size;
  }

  /** Lists the removed keys in their order. With a prefix, only those that begin with it. */
  keys(prefix = ''): IterableIterator<KvEntry> {
    return this.before.kv.rowsIn(this.within(prefixRange(prefix)));
  }

  tombstones(): IterableIterator<TombstoneRow> {
    return this.before.tombstones.rowsIn(this.ranges);
  }

  /** Lists the keys that a tenant had directly afterwards. */
  keysLeftTo(tenant: Tenant): IterableIterator<KvEntry> {
    return this.kvAfter.rowsOf(tenant);
  }

  has(key: string): boolean {
    return this.before.kv.countIn(this.within([sortKey(key), sortKey(key) + SEPARATOR]), 1) > 0;
  }

  hasPrefix(prefix: string): boolean {
    return this.before.kv.countIn(this.within(prefixRange(prefix)), 1) > 0;
  }

  /** Undoes the removal. All later changes of the tables must have been undone before. */
  putBack({ kv, tombstones }: KeyTables): void {
    kv.revertTo(this.before.kv);
    tombstones.revertTo(this.before.tombstones);
  }

  /** Returns the removed parts of a range. */
  private within([low, high]: KeyRange): readonly KeyRange[] {
    return this.ranges
      .map(([from, to]): KeyRange => [from < low ? low : from, to > high ? high : to])
      .filter(([from, to]) => from < to);
  }
}
