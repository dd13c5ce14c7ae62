import { entriesIndex, ENTRY_WATCHES } from '@tribune/config-entry/stored-entries';
import { frozenTables, type ReadTables } from '@tribune/state-store';
import type { Content, Evaluated } from '../../answers/content';
import type { QueryRun } from '../../../core/queries/query-run';
import { CATALOG_TABLES, catalogIndex } from '../../../core/watch/service-changes';

/** Answers from the tables as they are now, in as many time slices as it needs. */
export type CatalogQuery = (tables: ReadTables, run: QueryRun) => Promise<Content>;

/** Changes with every node, service and check. */
export const catalogVersion = (tables: ReadTables): Pick<Evaluated, 'index' | 'watch'> => ({
  index: catalogIndex(tables),
  watch: CATALOG_TABLES,
});

/** A question about all nodes, services and checks. */
export const wholeCatalog = (tables: ReadTables, query: CatalogQuery): Evaluated => ({
  ...catalogVersion(tables),
  content: { kind: 'deferred', make: (run) => query(frozenTables(tables), run) },
});

/** A question about the catalog and the configuration entries. */
export function wholeMesh(tables: ReadTables, query: CatalogQuery): Evaluated {
  const { index, watch, content } = wholeCatalog(tables, query);
  return { index: Math.max(index, entriesIndex(tables)), watch: [...watch, ...ENTRY_WATCHES], content };
}
