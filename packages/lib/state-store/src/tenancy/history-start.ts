import { NAMESPACE, namespaceEntryName, PARTITION, TENANCY, type Namespace } from '@tribune/model';
import { ANY_NAMESPACE, DEFAULT_NAME, unscoped, type Tenant } from '@tribune/tenancy';
import { latestEntryIndex } from '../queries/records';
import type { ReadTables } from '../tables/tables';
import type { EntryRow } from '../view/delta';

/** Says which changes with the name of a tenant are those of the tenant that exists now. */
export interface TenantHistory {
  /** Earlier changes are those of a deleted tenant. This is Infinity for a tenant that does not exist. */
  readonly start: number;
  /** The tenant comes from a restored backup. Up to that revision, its entry can have had another ID. */
  readonly restored?: { readonly revision: number; readonly entry: EntryRow; readonly id: string };
}

/** A tenant whose deletion was undone keeps its first start, as `HistoryAfter`. */
export function tenantHistory({ entries, indexes }: ReadTables, tenant: Tenant): TenantHistory {
  const isPartition = tenant.namespace === DEFAULT_NAME || tenant.namespace === ANY_NAMESPACE;
  if (isPartition && tenant.partition === DEFAULT_NAME) return { start: 0 };
  const entry = isPartition
    ? entries.get(PARTITION, unscoped(tenant.partition))
    : entries.get(NAMESPACE, namespaceEntryName(tenant));
  if (!entry) return { start: Infinity };
  const { ID: id, HistoryAfter: start = entry.createIndex } = JSON.parse(entry.value) as Namespace;
  if (start > indexes.floor) return { start };
  // Without an ID, nothing tells it from another tenant that the backup has replaced.
  return id ? { start, restored: { revision: indexes.floor, entry, id } } : { start: indexes.floor + 1 };
}

/**
 * Returns the first revision from which a watch in a tenant can resume. Before it, the same name can have meant a row of another
 * tenant: of a deleted one, of one that a backup has replaced, or of any while the switch for tenants was in its other position.
 */
export const resumptionStart = (tables: ReadTables, tenant: Tenant): number =>
  Math.max(tenantHistory(tables, tenant).start, tables.indexes.floor, latestEntryIndex(tables, [TENANCY.kind]));
