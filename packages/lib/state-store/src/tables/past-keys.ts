import type { KvEntry } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { ReadTables, Tables } from './tables';

/** A copy of the tables, in which keys can be put back to what they were. */
export class PastKeys {
  private readonly copy: Tables;

  constructor(tables: ReadTables) {
    this.copy = (tables as Tables).clone();
  }

  get tables(): ReadTables {
    return this.copy;
  }

  /** Undefined: there was no such key. */
  put(key: StoredName, entry: KvEntry | undefined): void {
    const { kv } = this.copy;
    const existing = kv.get(key);
    if (entry) kv.put(entry);
    else if (existing) kv.remove(existing);
  }
}
