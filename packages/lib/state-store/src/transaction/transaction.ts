import type { KvEntry } from '@tribune/model';
import type { StoredName, Tenant } from '@tribune/tenancy';
import { cutBy, type Delta, type Rows, type TableName, type TombstoneRow } from '../view/delta';
import { CutTree } from '../tables/cut-tree';
import type { KeyRange } from '../tables/row-tree';
import type { ReadTables, Tables } from '../tables/tables';

/**
 * The recursive deletes of one command list at most this many rows, which takes about 50 ms with all listeners. The histories of
 * feeds and watches could not keep many more.
 */
export const LISTED_ROWS_MAX = 32_768;

/**
 * The writes of one command: visible to it at once, recorded as deltas, and rolled back when the command fails. There
 * is one writer and no concurrent reader, so no other isolation is needed.
 */
export class Transaction {
  readonly deltas: Delta[] = [];

  constructor(
    protected readonly tables: Tables,
    /** The revision of this command. */
    readonly index: number,
    /** The cluster level that the log has enforced so far. */
    readonly level = 0,
    /** The time of this command, if changed keys store it. */
    private readonly changedMs?: number,
  ) {}

  get read(): ReadTables {
    return this.tables;
  }

  /** Returns the time that a changed key stores, if any. A copy from another datacenter brings its own. */
  timeOfChange(originalMs?: number): number | undefined {
    return this.changedMs === undefined ? undefined : (originalMs ?? this.changedMs);
  }

  put<T extends TableName>(table: T, row: Rows[T]): void {
    const before = this.tables.table(table).put(row);
    this.deltas.push({ table, op: 'put', row, before } as Delta);
  }

  remove<T extends TableName>(table: T, row: Rows[T]): void {
    const before = this.tables.table(table).remove(row);
    if (before) this.deltas.push({ table, op: 'delete', row: before } as Delta);
  }

  /** Removes the keys that start with `prefix`, and returns how many there were. */
  removeKeys(prefix: StoredName): number {
    return this.recordRemoved(this.tables.kv.removePrefix(prefix));
  }

  /** The same for all keys of a tenant. */
  removeKeysOf(tenant: Tenant): number {
    return this.recordRemoved(this.tables.kv.removeTenant(tenant));
  }

  /** Whether these ranges have keys, and too many of them or of tombstones for a delta each. */
  isLargeTree(ranges: readonly KeyRange[]): boolean {
    const { kv, tombstones } = this.tables;
    const room = LISTED_ROWS_MAX - this.deltas.length;
    const keys = kv.countIn(ranges, room + 1);
    return keys > 0 && keys + tombstones.countIn(ranges, room + 1) > room;
  }

  /** Replaces the keys and tombstones in these ranges by one tombstone, in a time that does not depend on their number. */
  cutTree(ranges: readonly KeyRange[], row: TombstoneRow): void {
    const cut = CutTree.outOf(this.tables, ranges);
    this.tables.tombstones.put(row);
    this.deltas.push({ table: 'tombstones', op: 'put', row, cut });
  }

  /** Sets the index of a table or group of rows to this revision. */
  touch(name: string): void {
    if (this.tables.indexes.get(name) !== this.index) this.put('indexes', { name, index: this.index });
  }

  rollback(): void {
    for (let i = this.deltas.length - 1; i >= 0; i--) undo(this.tables, this.deltas[i]!);
    this.deltas.length = 0;
  }

  private recordRemoved(removed: readonly KvEntry[]): number {
    for (const row of removed) this.deltas.push({ table: 'kv', op: 'delete', row });
    return removed.length;
  }
}

function undo(tables: Tables, delta: Delta): void {
  const table = tables.table(delta.table);
  const cut = cutBy(delta);
  if (cut) cut.putBack(tables);
  else if (delta.op === 'delete') table.put(delta.row);
  else if (delta.before) table.put(delta.before);
  else table.remove(delta.row);
}
