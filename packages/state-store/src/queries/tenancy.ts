import {
  DEFAULT_NAME,
  NAMESPACE,
  namespaceEntryName,
  PARTITION,
  TENANCY,
  type Namespace,
  type Partition,
  type Tenant,
} from '@tribune/model';
import type { ReadTables } from '../tables/tables';

type Entries = Pick<ReadTables, 'entries'>;

/** Whether namespaces and admin partitions are on. While they are off, no name is qualified. */
export const hasTenants = ({ entries }: Entries): boolean => entries.get(TENANCY.kind, TENANCY.name) !== undefined;

/** Returns undefined if the partition does not exist. */
export function partitionOf({ entries }: Entries, name: string): Partition | undefined {
  const row = entries.get(PARTITION, name);
  if (row) return JSON.parse(row.value) as Partition;
  return name === DEFAULT_NAME ? { Description: 'Builtin Default Partition' } : undefined;
}

/** Returns undefined if the namespace does not exist. */
export function namespaceOf(tables: Entries, tenant: Tenant): Namespace | undefined {
  const row = tables.entries.get(NAMESPACE, namespaceEntryName(tenant));
  if (row) return JSON.parse(row.value) as Namespace;
  const isBuiltIn = tenant.namespace === DEFAULT_NAME && partitionOf(tables, tenant.partition) !== undefined;
  return isBuiltIn ? { Description: 'Builtin Default Namespace' } : undefined;
}
