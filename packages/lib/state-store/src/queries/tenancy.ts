import {
  hasTenants,
  NAMESPACE,
  namespaceEntryName,
  namespaceOfEntry,
  PARTITION,
  TENANCY,
  type Namespace,
  type Partition,
} from '@tribune/model';
import { DEFAULT_NAME, unscoped, type Tenancy, type Tenant } from '@tribune/tenancy';
import type { ReadTables } from '../tables/tables';
import type { Delta, EntryRow } from '../view/delta';

type Entries = Pick<ReadTables, 'entries'>;

export { hasTenants };

/** Returns the switch as it is in a view at each moment. */
export const tenancyOf = (view: { readonly tables: Entries }): Tenancy => ({
  get hasTenants() {
    return hasTenants(view.tables);
  },
});

export const isTenancySwitch = (delta: Delta): boolean => delta.table === 'entries' && delta.row.kind === TENANCY.kind;

/** Returns undefined if the partition does not exist. */
export function partitionOf({ entries }: Entries, name: string): Partition | undefined {
  const row = entries.get(PARTITION, unscoped(name));
  if (row) return valueOf(row);
  return name === DEFAULT_NAME ? { Description: 'Builtin Default Partition' } : undefined;
}

/** Returns undefined if the namespace does not exist. The entry of `default` outlasts tenancy, but has no effect without it. */
export function namespaceOf(tables: Entries, tenant: Tenant): Namespace | undefined {
  const row = tables.entries.get(NAMESPACE, namespaceEntryName(tenant));
  if (row && (row.name !== DEFAULT_NAME || hasTenants(tables))) return valueOf(row);
  const isBuiltIn = tenant.namespace === DEFAULT_NAME && partitionOf(tables, tenant.partition) !== undefined;
  return isBuiltIn ? { Description: 'Builtin Default Namespace' } : undefined;
}

/** {@link tenantIdOf} reads the entries of these kinds. */
export const TENANT_KINDS: readonly string[] = [NAMESPACE, PARTITION];

/**
 * Returns what tells a tenant from earlier ones with its name, which is '' if it has no ID. Returns undefined if it does not exist,
 * or if a replica may not read it.
 */
export function tenantIdOf(tables: Entries, tenant: Tenant): string | undefined {
  const stored =
    tenant.namespace === DEFAULT_NAME ? partitionOf(tables, tenant.partition) : namespaceOf(tables, tenant);
  return stored && (stored.ID ?? '');
}

/** Whether any tenant exists besides `default`. */
export const hasOtherTenants = (entries: { ofKind(kind: string): readonly EntryRow[] }): boolean =>
  TENANT_KINDS.some((kind) => entries.ofKind(kind).some(({ name }) => name !== DEFAULT_NAME));

/** Returns the names of all partitions, in order. */
export const partitionNames = ({ entries }: Entries): readonly string[] =>
  [...new Set([DEFAULT_NAME, ...entries.ofKind(PARTITION).map(({ name }) => name)])].sort();

/** Returns the partitions that have a gossip pool of their own. */
export const gossipPartitions = (tables: Entries): readonly string[] =>
  partitionNames(tables).filter((name) => {
    const { DisableGossip, DeletedAt } = partitionOf(tables, name)!;
    return name !== DEFAULT_NAME && !DisableGossip && !DeletedAt;
  });

/** Returns the namespaces of a partition in the order of their names, and none if it does not exist. */
export function namespacesIn(tables: Entries, partition: string): readonly Tenant[] {
  if (!partitionOf(tables, partition)) return [];
  const stored = tables.entries.ofKind(NAMESPACE).map(({ name }) => namespaceOfEntry(name));
  const names = stored.filter((one) => one.partition === partition).map(({ namespace }) => namespace);
  return [...new Set([DEFAULT_NAME, ...names])].sort().map((namespace) => ({ partition, namespace }));
}

/** Rows are immutable, and admission reads these for every write, so each is parsed once. */
const values = new WeakMap<EntryRow, Namespace & Partition>();

function valueOf(row: EntryRow): Namespace & Partition {
  let value = values.get(row);
  if (!value) values.set(row, (value = JSON.parse(row.value) as Namespace & Partition));
  return value;
}
