import type { Authorizer } from '@tribune/acl';
import type { Namespace } from '@tribune/model';
import type { JournalQuery } from '@tribune/protocol';
import { coversKey, isRowIn, tenantOfRow, type Change, type TenantHistory } from '@tribune/state-store';
import { isDefaultTenant, NO_NAME, qualify, type StoredName, type Tenant } from '@tribune/tenancy';
import { entityNamed } from '../format/keys';
import { startOf } from '../format/place';
import { readRecord } from '../format/record';
import { completeAfter } from '../store/state';
import type { Store } from '../store/store';
import { changesOf } from './steps';

export type HistoryOf = (tenant: Tenant) => TenantHistory;

/** A restored tenant whose entry has more changes than this loses the history before them. */
const ENTRY_CHANGES_MAX = 1_000;

/** Whether a change is of the tenant that a query asks about. Those of deleted tenants are only for the servers. */
export function tenantFilter(
  { tenant: scope, subject, includesDeleted }: JournalQuery,
  { isUnlimited }: Authorizer,
  historyOf: HistoryOf,
  store: Store,
): (change: Change, revision: number) => boolean | Promise<boolean> {
  const known = new Map<string, { readonly history: TenantHistory; restoredStart?: Promise<number> }>();
  const isOfPresent = (tenant: Tenant, revision: number): boolean | Promise<boolean> => {
    const key = qualify(tenant, '');
    if (!known.has(key)) known.set(key, { history: historyOf(tenant) });
    const own = known.get(key)!;
    const { start, restored } = own.history;
    if (revision < start || !restored || revision > restored.revision) return revision >= start;
    return (own.restoredStart ??= restoredStart(start, restored, store)).then((first) => revision >= first);
  };
  return (change, revision) => {
    if (scope && !isRowIn(scope, change)) return false;
    if (subject?.of === 'keyPrefix' && !coversKey(subject.name, keyOf(change))) return false;
    const tenant = tenantOfRow(change);
    return isDefaultTenant(tenant) || (includesDeleted === true && isUnlimited) || isOfPresent(tenant, revision);
  };
}

/** The history of a restored tenant reaches back as far as the journal shows that no other one had its name. */
async function restoredStart(
  start: number,
  { revision, entry, id }: NonNullable<TenantHistory['restored']>,
  store: Store,
): Promise<number> {
  const entity = entityNamed({ of: 'entry', kind: entry.kind, name: entry.name });
  const first = (): number => Math.max(start, Math.min(completeAfter(store.state), revision) + 1);
  const span = { from: startOf(first()), to: startOf(revision + 1) };
  let count = 0;
  for await (const { found } of changesOf(store.database, entity, { span, reverse: true }))
    for (const { place, record } of found)
      if (++count > ENTRY_CHANGES_MAX || !isOnlyOf(id, readRecord(record, entity)?.change)) return place.revision + 1;
  // Old changes can have been removed meanwhile.
  return first();
}

function isOnlyOf(id: string, change: Change | undefined): boolean {
  if (change?.table !== 'entries') return false;
  const before = change.op === 'put' ? change.before : undefined;
  return [change.row, before ?? change.row].every(({ value }) => (JSON.parse(value) as Namespace).ID === id);
}

/** Proposals and canary values are entries that are named by their key. */
const keyOf = ({ table, row }: Change): StoredName =>
  table === 'kv' ? row.key : table === 'entries' ? row.name : NO_NAME;
