/** The objects of a directory are found by kind and name, although policies, roles and queries are stored by ID. */
import { isDeepStrictEqual } from 'node:util';
import {
  enforce,
  enforceEntryRead,
  policyJson,
  policyOf,
  roleJson,
  tenantOfEntry,
  toRead,
  type Grant,
} from '@tribune/acl';
import { nameKey } from '@tribune/config-entry';
import { entryJson } from '@tribune/config-entry/stored-entries';
import type { JsonObject } from '@tribune/http-api';
import {
  ACL_KINDS,
  CONFIG_ENTRY_KINDS,
  KEY_KIND as KEY,
  PREPARED_QUERY,
  type KvEntry,
  type ObjectId,
} from '@tribune/model';
import { hasTenants, recordedChange, type EntryRow, type ReadTables } from '@tribune/state-store';
import { isTemplate, stored } from '@tribune/state-store/prepared-queries';
import { displayName, qualify, tenantOf, unscoped } from '@tribune/tenancy';
import { preparedQueryJson } from '../../../core/prepared-query/definition';
import { declaredForm, isBuiltIn, whyNotDeclared } from './declared-form';

export { KEY, type ObjectId };

export type Row = KvEntry | EntryRow;

export const isKey = (row: Row): row is KvEntry => 'key' in row;
export const isConfigEntry = ({ kind }: Pick<ObjectId, 'kind'>): boolean => CONFIG_ENTRY_KINDS.includes(kind);

/** Only the names of keys are case-sensitive. */
export const idText = ({ kind, name }: ObjectId): string => `${kind}/${kind === KEY ? name : nameKey(name)}`;

export const described = ({ kind, name }: ObjectId): string => `${kind} ${JSON.stringify(displayName(name))}`;

export function idOf(row: Row): ObjectId {
  if (isKey(row)) return { kind: KEY, name: row.key };
  const { kind, name, value } = row;
  if (isConfigEntry(row)) return { kind, name };
  const { Name } = JSON.parse(value) as { readonly Name: string };
  return { kind, name: kind === PREPARED_QUERY ? unscoped(Name) : qualify(tenantOfEntry(row), Name) };
}

export const isBuiltInRow = (row: Row): boolean =>
  !isKey(row) && row.kind === ACL_KINDS.policy && isBuiltIn(row.kind, policyOf(row));

/** An export leaves out locked keys, and the queries that have a token or a session. */
export const isLeftOutOfExports = (row: Row): boolean =>
  isKey(row) ? row.session !== '' : row.kind === PREPARED_QUERY && whyNotDeclared(stored(row).query) !== undefined;

export function enforceRead(grant: Grant, id: ObjectId): void {
  const { kind, name } = id;
  if (isConfigEntry(id)) return enforceEntryRead(grant, id);
  if (kind === KEY) return enforce(grant, toRead.key(name));
  enforce(grant, kind === PREPARED_QUERY ? toRead.query(name) : toRead.acl(tenantOf(name)));
}

/** The objects of tables that do not change. */
export class StoredObjects {
  private readonly byKind = new Map<string, ReadonlyMap<string, EntryRow>>();

  constructor(readonly tables: ReadTables) {}

  find(id: ObjectId): Row | undefined {
    const { kv, entries } = this.tables;
    if (id.kind === KEY) return kv.get(id.name);
    if (isConfigEntry(id)) return entries.named(id.kind, id.name);
    if (!this.byKind.has(id.kind)) {
      const rows = entries.ofKind(id.kind).filter(hasName);
      this.byKind.set(id.kind, new Map(rows.map((row) => [idText(idOf(row)), row])));
    }
    return this.byKind.get(id.kind)!.get(idText(id));
  }
}

/** The empty name of a template is a name, because the template matches all others. */
function hasName(row: EntryRow): boolean {
  return row.kind !== PREPARED_QUERY || stored(row).query.Name !== '' || isTemplate(stored(row).query);
}

/** Returns an entry in the form in which a directory declares it. The tables name the policies of a role. */
export function formOf(tables: ReadTables, row: EntryRow): JsonObject {
  const { kind } = row;
  if (kind === ACL_KINDS.policy) return declaredForm(kind, policyJson(row, false));
  if (kind === ACL_KINDS.role) return declaredForm(kind, roleJson(tables, row, false));
  if (kind === PREPARED_QUERY) return declaredForm(kind, preparedQueryJson(stored(row).query, row, hasTenants(tables)));
  return declaredForm(kind, entryJson(row, hasTenants(tables)));
}

/** @param otherTables those of `other`, if it is in other tables */
export function isSame(
  tables: ReadTables,
  one: Row | undefined,
  other: Row | undefined,
  otherTables = tables,
): boolean {
  if (!one || !other) return one === other;
  if (isKey(one)) return isKey(other) && one.flags === other.flags && Buffer.compare(one.value, other.value) === 0;
  return (
    !isKey(other) && (one.value === other.value || isDeepStrictEqual(formOf(tables, one), formOf(otherTables, other)))
  );
}

/** Returns a row of the history as it can be stored. The history drops the member `Token` of a query even if it is empty. */
export const fromHistory = (row: Row): Row =>
  isKey(row) || row.kind !== PREPARED_QUERY
    ? row
    : { ...row, value: JSON.stringify({ ...(JSON.parse(row.value) as object), Token: '' }) };

/** Whether the history keeps a row whole, which it does unless the row has a secret. */
export function isKeptWhole(tables: ReadTables, row: Row): boolean {
  if (isKey(row)) return true;
  const recorded = recordedChange({ table: 'entries', op: 'delete', row })!.row as EntryRow;
  return isSame(tables, row, fromHistory(recorded));
}
