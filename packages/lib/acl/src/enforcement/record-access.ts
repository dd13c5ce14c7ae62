/** The record of a directory decides what a later prune deletes, perhaps with a stronger token than the one that wrote the record. */
import {
  ACL_KINDS,
  decodeRecord,
  isRecordKey,
  KEY_KIND,
  NO_RECORD,
  PREPARED_QUERY,
  type DirectoryRecord,
  type ObjectId,
} from '@tribune/model';
import { isConfirmed, type BatchOperation, type Outcome, type ReadTables } from '@tribune/state-store';
import { tenantOf } from '@tribune/tenancy';
import { forbidden } from '../access-error';
import { enforce, type Grant } from '../grant';
import { enforceEntry } from './entry-access';
import { toWrite } from './requirement';

/**
 * A token must be allowed to write each object whose owner it changes. The record is compared with the stored one, so an operation
 * that expects another version has the outcome of a failed comparison. An unconfirmed record owns nothing, so whoever confirms
 * it must be allowed to write all objects.
 */
export function vetRecord(grant: Grant, { operation }: BatchOperation, tables: ReadTables): Outcome | undefined {
  if (operation.verb !== 'cas' || !isRecordKey(operation.key)) return undefined;
  const row = tables.kv.get(operation.key);
  if (operation.index !== (row?.modifyIndex ?? 0)) return { kind: 'done', ok: false };
  const record = decodeRecord(operation.value);
  if (!record) throw forbidden('this is not the record of a directory');
  const before = (row && isConfirmed(tables, row) && decodeRecord(row.value)) || NO_RECORD;
  for (const id of concerned(before, record)) enforceWrite(grant, id, tables);
  return undefined;
}

/** Another ID gives all objects to another directory, and a removed secret could show any of them in a log. */
function concerned(before: DirectoryRecord, after: DirectoryRecord): readonly ObjectId[] {
  const kept = new Set(after.secrets);
  if (before.id !== after.id || before.secrets.some((secret) => !kept.has(secret)))
    return [...before.managed, ...after.managed];
  return [...differing(before.managed, after.managed), ...differing(before.borrowed, after.borrowed)];
}

const differing = (one: readonly ObjectId[], other: readonly ObjectId[]): readonly ObjectId[] => [
  ...without(one, other),
  ...without(other, one),
];

function without(ids: readonly ObjectId[], others: readonly ObjectId[]): readonly ObjectId[] {
  const textOf = ({ kind, name }: ObjectId): string => `${kind}/${name}`;
  const known = new Set(others.map(textOf));
  return ids.filter((id) => !known.has(textOf(id)));
}

function enforceWrite(grant: Grant, { kind, name }: ObjectId, tables: ReadTables): void {
  if (kind === KEY_KIND) enforce(grant, toWrite.key(name));
  else if (kind === PREPARED_QUERY) enforce(grant, toWrite.query(name));
  else if (kind === ACL_KINDS.policy || kind === ACL_KINDS.role) enforce(grant, toWrite.acl(tenantOf(name)));
  else enforceEntry(grant, { kind, name }, tables);
}
