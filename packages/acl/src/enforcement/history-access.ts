import { entryKind, NAMESPACE, PARTITION } from '@tribune/model';
import type { Change } from '@tribune/state-store';
import { qualify } from '@tribune/tenancy';
import type { Authorizer } from '../authorizer';
import { tenantOfEntry } from '../objects/ownership';
import { canReadEntry, queryName } from './entry-access';
import { toRead, may } from './requirement';
import { canReadRow, shownDelta } from './row-access';

/** Whether a token may read the history of this row. Rows in the journal have no secrets, unlike those of the state. */
function canReadHistory(authorizer: Authorizer, { table, row }: Change): boolean {
  // A permission in a tenant says nothing about the earlier tenants of that name, whose entries are in the same history.
  const isOfTenant = table === 'entries' && (row.kind === NAMESPACE || row.kind === PARTITION);
  if (table === 'settings' || isOfTenant) return authorizer.allows('operator', 'read');
  if (table !== 'entries') return canReadRow(authorizer, table, row as never);
  const history = entryKind(row.kind)?.history;
  if (history === 'acl' || history === 'peering')
    return authorizer.allows(history, 'read', qualify(tenantOfEntry(row), ''));
  return history === 'query' ? canReadQuery(authorizer, row.value) : canReadEntry(authorizer, row);
}

/** Queries without a name are listed only for management tokens. */
function canReadQuery(authorizer: Authorizer, value: string): boolean {
  const name = queryName(value);
  return authorizer.allows('acl', 'write') || (name !== undefined && may(authorizer, toRead.query(name)));
}

/** A change as a token may see it now: a row that it could read before and cannot read any more is deleted for it. */
export function visibleChange(authorizer: Authorizer, recorded: Change): Change | undefined {
  const change = shownDelta(authorizer, recorded);
  const before = change.op === 'put' ? change.before : undefined;
  const deletion = before && ({ table: change.table, op: 'delete', row: before } as Change);
  const seesBefore = deletion !== undefined && canReadHistory(authorizer, deletion);
  if (!canReadHistory(authorizer, change)) return seesBefore ? deletion : undefined;
  return deletion && !seesBefore ? ({ ...change, before: undefined } as Change) : change;
}

interface Person {
  readonly address: string;
  readonly description: string;
}

/** Who did something, as a token may see it: what people write about tokens, and addresses of clients, are no public matter. */
export const visiblePerson = <P extends Person>(authorizer: Authorizer, person: P): P =>
  authorizer.allows('acl', 'read') ? person : { ...person, address: '', description: '' };
