import { canReadImports, importerOf, VisibleTables, type Grant } from '@tribune/acl';
import { EXPORT_KINDS, isExportedTo } from '@tribune/config-entry/stored-entries';
import { partitionOfName } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import { latestEntryIndex, type ReadTables, type WatchKey } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { Evaluate } from '../../http/answers/read-access';

/* A token's rules hold in its own partition. It reads a service of another partition, with its nodes, if that is exported to its own. */

export const EXPORT_TOPICS: readonly Topic[] = EXPORT_KINDS.map((of) => ({ kind: 'entries', of }));
export const EXPORT_WATCHES: readonly WatchKey[] = EXPORT_KINDS.map((kind) => `entries/${kind}`);

/** Whether exports decide if this token may read the service. */
export const mayImport = ({ tenant, authorizer }: Grant, service: StoredName): boolean =>
  tenant !== undefined &&
  !authorizer.isUnlimited &&
  tenant.partition !== partitionOfName(service) &&
  canReadImports(authorizer, tenant.partition, tenant.namespace);

export const isImported = (tables: ReadTables, grant: Grant, service: StoredName): boolean =>
  mayImport(grant, service) && isExportedTo(tables, service, grant.tenant!.partition);

/** Returns the tables for a query about one service. They hide no rows if the token imports the service. */
export const tablesWith = (service: StoredName, tables: ReadTables, grant: Grant): ReadTables =>
  tables instanceof VisibleTables && isImported(tables, grant, service)
    ? new VisibleTables(tables.all, importerOf(grant.authorizer))
    : tables;

/** Makes a query about one service follow the exports to the partition of the token. */
export function importing(service: StoredName, evaluate: Evaluate): Evaluate {
  return (tables, grant) => {
    if (!mayImport(grant, service)) return evaluate(tables, grant);
    const found = evaluate(tablesWith(service, tables, grant), grant);
    const index = Math.max(found.index, latestEntryIndex(tables, EXPORT_KINDS));
    return { ...found, index, watch: [...found.watch, ...EXPORT_WATCHES] };
  };
}
