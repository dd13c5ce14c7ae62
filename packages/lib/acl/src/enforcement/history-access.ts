import { entryKind, isKeyChange, keyChangeIn, NAMESPACE, PARTITION, type KvEntry } from '@tribune/model';
import type { Change, EntryRow } from '@tribune/state-store';
import { qualify, type StoredName } from '@tribune/tenancy';
import type { Authorizer, Requirement } from '../authorizer';
import { HIDDEN_ROWS_MAX, lacksAmong, requirementsOf, type HiddenRow } from '../denials/hidden-rows';
import type { Lack } from '../denials/lack';
import type { Grant } from '../grant';
import { tenantOfEntry } from '../objects/ownership';
import { canReadEntry, queryName, readRequirement } from './entry-access';
import { toRead, toWrite, may, requirementOf } from './requirement';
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

/** Returns what the rules lack for the first of these changes, which they hide. */
export const lacksForChanges = (authorizer: Authorizer, hidden: readonly Change[]): readonly Lack[] =>
  lacksAmong(authorizer, hidden.slice(0, HIDDEN_ROWS_MAX).flatMap(neededForHistory));

function neededForHistory({ table, row }: Change): readonly Requirement[] {
  const isOfTenant = table === 'entries' && (row.kind === NAMESPACE || row.kind === PARTITION);
  if (table === 'settings' || isOfTenant) return [toRead.operator()];
  if (table !== 'entries') return requirementsOf({ table, row } as HiddenRow);
  const history = entryKind(row.kind)?.history;
  if (history === 'acl' || history === 'peering')
    return [requirementOf(history, 'read', qualify(tenantOfEntry(row), ''))];
  const needed = history === 'query' ? neededForQuery(row.value) : readRequirement(row);
  return typeof needed === 'string' ? [] : [needed];
}

function neededForQuery(value: string): Requirement {
  const name = queryName(value);
  return name === undefined ? requirementOf('acl', 'write') : toRead.query(name);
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

/** Whether a token may read what its keys were at a revision: it has had its present permissions since then. */
export const hasHadPermissions = ({ changedAt = 0 }: Pick<Grant, 'changedAt'>, revision: number): boolean =>
  changedAt <= revision;

/** Whether a token may follow the keys below a prefix from a revision on. Their changes have past values. */
export const mayResumeKeys = (grant: Grant, prefix: StoredName, revision: number): boolean =>
  hasHadPermissions(grant, revision) || grant.authorizer.allowsKeyTree(prefix);

/**
 * Returns a change of a key without its values, if the token may not write the key and got its permissions only afterwards.
 * Otherwise it returns the change itself.
 */
export function withoutPastValues(grant: Grant, change: Change, revision: number): Change {
  if (hasHadPermissions(grant, revision - 1)) return change;
  if (change.table === 'kv' && !may(grant.authorizer, toWrite.key(change.row.key)))
    return withRows(change, (row: KvEntry) => ({ ...row, value: new Uint8Array() }));
  if (change.table === 'entries' && isKeyChange(change.row) && !may(grant.authorizer, toWrite.key(change.row.name)))
    return withRows(change, withoutProposedValue);
  return change;
}

function withRows<Row>(change: Change, replaced: (row: Row) => Row): Change {
  const before = change.op === 'put' && change.before && { before: replaced(change.before as Row) };
  return { ...change, row: replaced(change.row as Row), ...before } as Change;
}

/** An absent value stands for a deletion, so it stays absent. */
function withoutProposedValue(row: EntryRow): EntryRow {
  const change = keyChangeIn(row.value);
  return { ...row, value: JSON.stringify({ ...change, ...(change?.Value !== undefined && { Value: '' }) }) };
}
