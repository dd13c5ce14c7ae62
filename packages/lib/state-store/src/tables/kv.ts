import type { KvEntry } from '@tribune/model';
import type { StoredName, Tenant } from '@tribune/tenancy';
import { SEPARATOR, sortKey } from './order';
import { prefixRange, RowTree, type KeyRange } from './row-tree';
import type { ReadTable, Table } from './table';
import { tenantRanges } from './tenant-ranges';

/**
 * Returning false ends the walk. Returning a prefix of the entry's key says that the other keys with that prefix are of no interest,
 * so that the table may skip them.
 */
export type KeyVisitor = (entry: KvEntry) => boolean | StoredName | void;

/**
 * The key/value store. Two indexes over the same rows:
 *
 *     byKey      key                 → entry     point reads, and prefixes as ranges, in byte order
 *     bySession  session \0 key      → entry     what a session holds, when it ends
 *
 * A row is in `bySession` exactly while its `session` is not empty.
 */
export interface ReadKv extends ReadTable<KvEntry> {
  /** The size of the largest value since the table was loaded. Wrappers of the table lack it. */
  readonly largestValueBytes?: number;
  get(key: StoredName): KvEntry | undefined;
  /** Entries whose key starts with `prefix`, in byte order of their keys. */
  withPrefix(prefix: StoredName): KvEntry[];
  eachWithPrefix(prefix: StoredName, visit: KeyVisitor): void;
  /** All entries in byte order of their keys, or those behind the key `after`. */
  rows(after?: StoredName): IterableIterator<KvEntry>;
  /** The entries that this session has locked. */
  heldBy(session: string): KvEntry[];
}

export class KvTable implements ReadKv, Table<KvEntry> {
  constructor(
    private readonly byKey = new RowTree<KvEntry>(),
    private readonly bySession = new RowTree<KvEntry>(),
    public largestValueBytes = 0,
  ) {}

  get size(): number {
    return this.byKey.size;
  }

  get(key: StoredName): KvEntry | undefined {
    return this.byKey.get(sortKey(key));
  }

  find(like: KvEntry): KvEntry | undefined {
    return this.get(like.key);
  }

  withPrefix(prefix: StoredName): KvEntry[] {
    return this.byKey.collect(sortKey(prefix));
  }

  eachWithPrefix(prefix: StoredName, visit: KeyVisitor): void {
    this.eachIn([prefixRange(prefix)], visit);
  }

  eachOf(scope: Tenant, visit: KeyVisitor): void {
    this.eachIn(tenantRanges(scope), visit);
  }

  heldBy(session: string): KvEntry[] {
    return this.bySession.collect(session + SEPARATOR);
  }

  rows(after?: StoredName): IterableIterator<KvEntry> {
    return this.byKey.rows(after === undefined ? undefined : sortKey(after) + SEPARATOR);
  }

  rowsOf(scope: Tenant, after?: StoredName): IterableIterator<KvEntry> {
    return this.byKey.rowsIn(tenantRanges(scope), after === undefined ? undefined : sortKey(after) + SEPARATOR);
  }

  put(row: KvEntry): KvEntry | undefined {
    const key = sortKey(row.key);
    const before = this.byKey.get(key);
    if (before && before.session !== '' && before.session !== row.session)
      this.bySession.delete(lockKey(before.session, key));
    this.byKey.set(key, row);
    if (row.value.length > this.largestValueBytes) this.largestValueBytes = row.value.length;
    if (row.session !== '') this.bySession.set(lockKey(row.session, key), row);
    return before;
  }

  remove(like: KvEntry): KvEntry | undefined {
    const key = sortKey(like.key);
    const before = this.byKey.get(key);
    if (!before) return undefined;
    this.byKey.delete(key);
    if (before.session !== '') this.bySession.delete(lockKey(before.session, key));
    return before;
  }

  /** Removes the entries whose key starts with `prefix`, and returns them. */
  removePrefix(prefix: StoredName): KvEntry[] {
    return this.released(this.byKey.deletePrefix(sortKey(prefix)));
  }

  /** Removes all entries of a tenant, and returns them. */
  removeTenant(scope: Tenant): KvEntry[] {
    return this.released(this.byKey.deleteRanges(tenantRanges(scope)));
  }

  countIn(ranges: readonly KeyRange[], max: number): number {
    return this.byKey.countIn(ranges, max);
  }

  rowsIn(ranges: readonly KeyRange[]): IterableIterator<KvEntry> {
    return this.byKey.rowsIn(ranges);
  }

  /** Removes the entries in these ranges without reading them. It takes a step for each session that holds any key. */
  cut(ranges: readonly KeyRange[]): void {
    const { byKey, bySession } = this;
    byKey.cut(ranges);
    for (let held = bySession.keyFrom(''); held !== undefined;) {
      const session = held.slice(0, held.indexOf(SEPARATOR));
      for (const [from, to] of ranges) {
        const locks: readonly KeyRange[] = [[lockKey(session, from), lockKey(session, to)]];
        if (bySession.countIn(locks, 1) > 0) bySession.cut(locks);
      }
      held = bySession.keyFrom(session + AFTER_SEPARATOR);
    }
  }

  /** Takes over the entries of an earlier clone. */
  revertTo(earlier: KvTable): void {
    this.byKey.revertTo(earlier.byKey);
    this.bySession.revertTo(earlier.bySession);
  }

  clone(): KvTable {
    return new KvTable(this.byKey.clone(), this.bySession.clone(), this.largestValueBytes);
  }

  private eachIn(ranges: readonly KeyRange[], visit: KeyVisitor): void {
    this.byKey.eachIn(ranges, (entry) => {
      const next = visit(entry);
      return typeof next === 'string' ? sortKey(next) : next;
    });
  }

  private released(removed: KvEntry[]): KvEntry[] {
    for (const { key, session } of removed) if (session !== '') this.bySession.delete(lockKey(session, sortKey(key)));
    return removed;
  }
}

const AFTER_SEPARATOR = '\x01';

function lockKey(session: string, key: string): string {
  return session + SEPARATOR + key;
}
