import type { IndexTable } from '../tables/indexes';
import type { ReadTables } from '../tables/tables';

/** Remembers which indexes a query has read. The index of a table rises with rows that the query does not watch. */
export class IndexReads {
  private names: readonly string[] = [];
  private values: readonly number[] = [];

  /** @param tables those of a view */
  record<T>(tables: ReadTables, query: (tables: ReadTables) => T): T {
    const indexes = tables.indexes as IndexTable;
    const names: string[] = [];
    indexes.namesRead = names;
    try {
      return query(tables);
    } finally {
      indexes.namesRead = undefined;
      this.names = names;
      this.values = names.map((name) => indexes.get(name));
    }
  }

  haveChanged({ indexes }: ReadTables): boolean {
    return this.names.some((name, at) => indexes.get(name) !== this.values[at]);
  }
}
