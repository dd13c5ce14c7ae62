import { ACL_KINDS } from '@tribune/model';
import {
  decodedName,
  DEFAULT_TENANT,
  isQualified,
  isWithin,
  NO_NAME,
  QUALIFIED_RANGE,
  tenant,
  tenantOf,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import type { EntryRow, Rows, TableName } from '../view/delta';

export type TableRow = { [T in TableName]: { readonly table: T; readonly row: Rows[T] } }[TableName];

const [MARKER] = QUALIFIED_RANGE;
const ACL_ENTRIES: ReadonlySet<string> = new Set(Object.values(ACL_KINDS));

/** Objects of a partition are in its namespace `default`, and those of the whole cluster in the default tenant. */
export function tenantOfRow({ table, row }: TableRow): Tenant {
  switch (table) {
    case 'kv':
    case 'tombstones':
    case 'lockDelays':
      return tenantOf(row.key);
    case 'nodes':
    case 'coordinates':
      return tenantOf(row.node);
    case 'services':
      return firstTenant(row.id, row.node);
    case 'checks':
      return firstTenant(row.checkId, row.serviceId, row.node);
    case 'sessions':
      return row.tenant ?? DEFAULT_TENANT;
    case 'entries':
      return tenantOfEntry(row);
    case 'indexes':
      return tenantIn(row.name);
    case 'settings':
      return DEFAULT_TENANT;
  }
}

/** Whether a row belongs to `scope`. Nodes and their own checks belong to every namespace of their partition. */
export function isRowIn(scope: Tenant, of: TableRow): boolean {
  const isOfNode = of.table === 'nodes' || (of.table === 'checks' && of.row.serviceId === '');
  return isOfNode ? tenantOf(of.row.node).partition === scope.partition : isWithin(scope, tenantOfRow(of));
}

const firstTenant = (...names: readonly StoredName[]): Tenant => tenantOf(names.find(isQualified) ?? NO_NAME);

/** Names of indexes, and some kinds of entries, end with a stored name. */
const tenantIn = (text: string): Tenant => tenantOf(decodedName(text.slice(Math.max(0, text.indexOf(MARKER)))));

function tenantOfEntry({ kind, name, value }: EntryRow): Tenant {
  if (!ACL_ENTRIES.has(kind)) return tenantIn(name.includes(MARKER) ? name : kind);
  try {
    const { Partition, Namespace } = JSON.parse(value) as { readonly Partition?: string; readonly Namespace?: string };
    return tenant(Partition, Namespace);
  } catch {
    // A restored backup can contain any text.
    return DEFAULT_TENANT;
  }
}
