import { NAMESPACE, namespaceEntryName, PARTITION, TENANCY } from '@tribune/model';
import { ANY_NAMESPACE, DEFAULT_NAME, type Tenant } from '@tribune/tenancy';
import { latestEntryIndex } from '../queries/records';
import type { ReadTables } from '../tables/tables';

/**
 * Returns the first revision that belongs to a tenant as it exists now. Earlier changes with its name are those of a deleted one, and
 * so are all changes of a tenant that does not exist. A tenant whose deletion was undone keeps its first start, as `HistoryAfter`.
 */
export function historyStart(tables: Pick<ReadTables, 'entries'>, tenant: Tenant): number {
  const isPartition = tenant.namespace === DEFAULT_NAME || tenant.namespace === ANY_NAMESPACE;
  if (isPartition && tenant.partition === DEFAULT_NAME) return 0;
  const { entries } = tables;
  const row = isPartition
    ? entries.get(PARTITION, tenant.partition)
    : entries.get(NAMESPACE, namespaceEntryName(tenant));
  if (!row) return Infinity;
  return (JSON.parse(row.value) as { readonly HistoryAfter?: number }).HistoryAfter ?? row.createIndex;
}

/**
 * Returns the first revision from which a watch in a tenant can resume. Before it, the same name can have meant a row of another
 * tenant: of a deleted one, of one that a backup has replaced, or of any while the switch for tenants was in its other position.
 */
export const resumptionStart = (tables: ReadTables, tenant: Tenant): number =>
  Math.max(historyStart(tables, tenant), tables.indexes.floor, latestEntryIndex(tables, [TENANCY.kind]));
