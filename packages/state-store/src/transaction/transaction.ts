import type { KvEntry } from '@tribune/model';
import type { StoredName, Tenant } from '@tribune/tenancy';
import type { Delta, Rows, TableName } from '../view/delta';
import type { ReadTables, Tables } from '../tables/tables';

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
  ) {}

  get read(): ReadTables {
    return this.tables;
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
  if (delta.op === 'delete') table.put(delta.row);
  else if (delta.before) table.put(delta.before);
  else table.remove(delta.row);
}
