import { canReadImports, importerOf, VisibleTables, type Grant, missingFor } from '@tribune/acl';
import { EXPORT_KINDS, isExportedTo } from '@tribune/config-entry/stored-entries';
import { partitionOfName } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import type { ReadTables, WatchKey } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { FindMissing } from '../calls/read-access';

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

/** A token that may import the service lacks nothing, because it sees all that is exported. */
export const missingOf =
  (service: StoredName): FindMissing =>
  (grant) =>
    mayImport(grant, service) ? undefined : missingFor.instances(grant.authorizer, service);
