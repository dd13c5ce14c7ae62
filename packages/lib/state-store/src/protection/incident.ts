import { entryIndexName } from '../tables/indexes';
import type { ReadTables } from '../tables/tables';
import type { Transaction } from '../transaction/transaction';
import { rowAfter, rowBefore, type Delta, type EntryRow } from '../view/delta';
import { isWell, type GroupHealth, type HealthChange } from './group-health';
import type { GroupName } from './thresholds';

/** Entries of all groups in which instances have failed. */
export const INCIDENT_KINDS = 'protection/';

/**
 * Instances of a group have failed. Failures within {@link INCIDENT_MS} belong together: whoever was healthy before the
 * first of them was healthy last. Ends when nothing is critical any more.
 */
export interface Incident {
  /** Of the first failure. Milliseconds since the Unix epoch. */
  readonly sinceMs: number;
  readonly index: number;
  /** Ids of the instances that were critical before. There are fewer of them than of the others. */
  readonly earlier: readonly string[];
  /** Less than the threshold are healthy, so that answers keep those that were healthy last. */
  readonly isProtected?: true;
}

/** Checks find a common cause one after the other, most of them within their interval of ten to thirty seconds. */
export const INCIDENT_MS = 60_000;

const isRecent = ({ sinceMs }: Incident, timeMs: number | undefined): boolean =>
  timeMs !== undefined && Math.abs(timeMs - sinceMs) < INCIDENT_MS;

/** The incident after some changes of the group's health. Without times, each failure is one of its own. */
export function nextIncident(
  known: Incident | undefined,
  group: GroupHealth,
  changes: readonly HealthChange[],
  { timeMs, index }: { readonly timeMs: number | undefined; readonly index: number },
): Incident | undefined {
  if (!group.hasCritical) return undefined;
  if (known && (known.isProtected || isRecent(known, timeMs))) return withProtection(known, group.isLow);
  const hasFailures = changes.some(({ before, after }) => isWell(before) && after === 'critical');
  if (!hasFailures) return known;
  return withProtection({ sinceMs: timeMs ?? 0, index, earlier: group.criticalBefore(changes) }, group.isLow);
}

function withProtection(incident: Incident, isProtected: boolean): Incident {
  if ((incident.isProtected === true) === isProtected) return incident;
  const { sinceMs, index, earlier } = incident;
  return { sinceMs, index, earlier, ...(isProtected && { isProtected }) };
}

type EntryDelta = Extract<Delta, { readonly table: 'entries' }>;

const kindOf = ({ members }: GroupName): string => INCIDENT_KINDS + members;

export function incidentOf({ entries }: ReadTables, name: GroupName): Incident | undefined {
  const row = entries.get(kindOf(name), name.service);
  return row && incidentFrom(row);
}

/** Rows are immutable, and needed at each failure. */
const parsedRows = new WeakMap<EntryRow, { readonly incident: Incident | undefined }>();

function incidentFrom(row: EntryRow): Incident | undefined {
  let parsed = parsedRows.get(row);
  if (!parsed) parsedRows.set(row, (parsed = { incident: parse(row.value) }));
  return parsed.incident;
}

/** A restored backup can contain anything, and must not stop the servers. */
function parse(value: string): Incident | undefined {
  try {
    const given = JSON.parse(value) as Partial<Incident> | null;
    const { sinceMs, index, earlier, isProtected } = given ?? {};
    if (typeof sinceMs !== 'number' || typeof index !== 'number' || !Array.isArray(earlier)) return undefined;
    return { sinceMs, index, earlier: earlier as readonly string[], ...(isProtected && { isProtected }) };
  } catch {
    return undefined;
  }
}

export function storeIncident(txn: Transaction, name: GroupName, incident: Incident | undefined): void {
  const kind = kindOf(name);
  const existing = txn.read.entries.get(kind, name.service);
  const value = incident && JSON.stringify(incident);
  if (existing?.value === value) return;
  if (value === undefined) txn.remove('entries', existing!);
  else {
    const createIndex = existing?.createIndex ?? txn.index;
    txn.put('entries', { kind, name: name.service, value, session: '', createIndex, modifyIndex: txn.index });
  }
  txn.touch(entryIndexName(kind));
}

/** An incident that the other group has stays as it is. */
export function moveIncident(txn: Transaction, from: GroupName, to: GroupName): void {
  const incident = incidentOf(txn.read, from);
  if (!incident || from.service === to.service) return;
  storeIncident(txn, from, undefined);
  if (!incidentOf(txn.read, to)) storeIncident(txn, to, incident);
}

/** Whether answers keep instances of this group that are not healthy. */
export const isGroupProtected = (tables: ReadTables, name: GroupName): boolean =>
  incidentOf(tables, name)?.isProtected === true;

/** A change of an incident as the journal keeps it: only whether the service is protected. Undefined if that has not changed. */
export function protectionChange(delta: EntryDelta): EntryDelta | undefined {
  const [before, after] = [rowBefore(delta), rowAfter(delta)].map((row) => row && incidentFrom(row)?.isProtected);
  if (before === after) return undefined;
  const row = { ...delta.row, value: '{}' };
  return after ? { table: 'entries', op: 'put', row } : { table: 'entries', op: 'delete', row };
}

/** The services whose answers keep instances that are not healthy. */
export function protectedServices({ entries }: ReadTables): readonly string[] {
  const rows = entries.ofKinds(INCIDENT_KINDS).filter((row) => incidentFrom(row)?.isProtected);
  return [...new Set(rows.map(({ name }) => name))];
}
