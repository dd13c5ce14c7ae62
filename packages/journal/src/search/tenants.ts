import type { Authorizer } from '@tribune/acl';
import type { JournalQuery } from '@tribune/protocol';
import { coversKey, isRowIn, tenantOfRow, type Change } from '@tribune/state-store';
import { isDefaultTenant, qualify, type Tenant } from '@tribune/tenancy';

/** Returns the first revision of a tenant as it exists now, or Infinity if it does not exist. */
export type HistoryStart = (tenant: Tenant) => number;

/** Whether a change is of the tenant that a query asks about. Those of deleted tenants are only for the servers. */
export function tenantFilter(
  { tenant: scope, subject, includesDeleted }: JournalQuery,
  { isUnlimited }: Authorizer,
  historyStart: HistoryStart,
): (change: Change, revision: number) => boolean {
  const starts = new Map<string, number>();
  const startOf = (tenant: Tenant): number => {
    const key = qualify(tenant, '');
    if (!starts.has(key)) starts.set(key, historyStart(tenant));
    return starts.get(key)!;
  };
  return (change, revision) => {
    if (scope && !isRowIn(scope, change)) return false;
    if (subject?.of === 'keyPrefix' && !coversKey(subject.name, keyOf(change))) return false;
    const tenant = tenantOfRow(change);
    return isDefaultTenant(tenant) || (includesDeleted === true && isUnlimited) || revision >= startOf(tenant);
  };
}

/** Proposals and canary values are entries that are named by their key. */
const keyOf = ({ table, row }: Change): string => (table === 'kv' ? row.key : table === 'entries' ? row.name : '');
