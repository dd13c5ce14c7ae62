import { namedDefaults } from '@tribune/acl';
import { namespaceRecord, partitionRecord, quotaRecord } from '@tribune/http-api';
import { NAMESPACE, namespaceEntryName, PARTITION, TENANCY, type Quota } from '@tribune/model';
import { namespaceOf, partitionOf, type ReadTables } from '@tribune/state-store';
import { unscoped, type Tenant } from '@tribune/tenancy';

/** Returns undefined if the namespace does not exist. */
export function namespaceJson(tables: ReadTables, tenant: Tenant): object | undefined {
  const stored = namespaceOf(tables, tenant);
  if (!stored) return undefined;
  return namespaceRecord.print(
    {
      Name: tenant.namespace,
      Description: stored.Description ?? '',
      ACLs: stored.ACLs ? namedDefaults(tables, tenant.partition, stored.ACLs) : null,
      Meta: stored.Meta ?? null,
      Quota: stored.Quota ? { ...quotaRecord.zero, ...stored.Quota } : null,
      DeletedAt: stored.DeletedAt ?? '',
      Partition: tenant.partition,
      ...namespaceIndexes(tables, tenant),
    },
    true,
  );
}

/** The namespace `default` has existed since its partition was created. */
export function namespaceIndexes(tables: ReadTables, tenant: Tenant): { CreateIndex: number; ModifyIndex: number } {
  const row = tables.entries.get(NAMESPACE, namespaceEntryName(tenant));
  const createdAt = partitionIndexes(tables, tenant.partition).CreateIndex;
  return { CreateIndex: row?.createIndex ?? createdAt, ModifyIndex: row?.modifyIndex ?? createdAt };
}

/** Returns undefined if the partition does not exist. */
export function partitionJson(tables: ReadTables, Name: string): object | undefined {
  const stored = partitionOf(tables, Name);
  if (!stored) return undefined;
  const { Description = '', DisableGossip = false, DeletedAt = '' } = stored;
  return partitionRecord.print(
    { Name, Description, DisableGossip, DeletedAt, ...partitionIndexes(tables, Name) },
    true,
  );
}

/** Returns the limits that are set, or undefined if there are none. */
export function limitsOf(given: Quota): Quota | undefined {
  const limits = Object.entries(given).filter(([name, limit]) => name !== 'Version' && limit > 0);
  return limits.length > 0 ? Object.fromEntries(limits) : undefined;
}

/** The built-in partition has existed since the switch was turned on. */
function partitionIndexes({ entries }: ReadTables, name: string): { CreateIndex: number; ModifyIndex: number } {
  const row = entries.get(PARTITION, unscoped(name)) ?? entries.get(TENANCY.kind, TENANCY.name);
  return { CreateIndex: row?.createIndex ?? 0, ModifyIndex: row?.modifyIndex ?? 0 };
}
