/** Namespaces are copied from the primary datacenter, but each datacenter has its own rows in them, and deletes these itself. */
import { formatTime } from '@tribune/http-api';
import { NAMESPACE, type Namespace } from '@tribune/model';
import { hasTenants, namespaceOf, ownerOfRow, type EntryRow, type ReadTables } from '@tribune/state-store';
import { ANY_NAMESPACE, DEFAULT_NAME, isQualified, tenant, type StoredName } from '@tribune/tenancy';
import type { Correction } from './correction';

const NONE: Correction = { kind: 'none' };

/** Other partitions than `default` exist only in the primary datacenter. */
export const isOfOtherPartition = (primary: ReadTables, row: EntryRow): boolean =>
  ownerOfRow(primary, { table: 'entries', row }).partition !== DEFAULT_NAME;

/** Whether the tenant of an entry of the primary datacenter exists here, and is not an earlier one with the same name. */
export function isWritableIn(primary: ReadTables, own: ReadTables, row: EntryRow): boolean {
  const owner = ownerOfRow(primary, { table: 'entries', row });
  if (owner.namespace === DEFAULT_NAME) return true;
  if (owner.namespace === ANY_NAMESPACE) return hasTenants(own);
  const here = namespaceOf(own, owner);
  return here !== undefined && !here.DeletedAt && here.ID === namespaceOf(primary, owner)?.ID;
}

/** A namespace that the primary datacenter has deleted, or replaced by another with its name, is only marked here. */
export function namespaceCorrection(name: StoredName, primary: ReadTables, own: ReadTables, nowMs: number): Correction {
  if (isQualified(name)) return NONE;
  const row = own.entries.get(NAMESPACE, name);
  const here = row && namespaceOf(own, tenant(DEFAULT_NAME, name));
  const source = namespaceOf(primary, tenant(DEFAULT_NAME, name));
  const write = (value: Namespace): Correction => {
    const command = { kind: NAMESPACE, name, value: JSON.stringify(value), cas: row?.modifyIndex ?? 0 };
    if (command.value === row?.value) return NONE;
    return hasTenants(own) ? { kind: 'write', command: { type: 'entry-set', ...command } } : { kind: 'later' };
  };
  if (here?.DeletedAt) return NONE;
  const isAlive = source !== undefined && !source.DeletedAt;
  if (here && (!isAlive || here.ID !== source.ID)) return write({ ...here, DeletedAt: formatTime(nowMs) });
  if (!isAlive || (!row && !primary.entries.get(NAMESPACE, name))) return NONE;
  // A revision of the primary datacenter means nothing here.
  return write({ ...source, HistoryAfter: undefined });
}
