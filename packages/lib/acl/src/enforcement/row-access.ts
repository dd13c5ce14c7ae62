import { OVERRIDE_KINDS, withoutCredentials, type HealthCheck } from '@tribune/model';
import {
  decodeDeltas,
  encodeDeltas,
  isIncident,
  overrideFrom,
  type Delta,
  type EntryRow,
  type TableName,
} from '@tribune/state-store';
import { decodedName, tenantOf, type StoredName } from '@tribune/tenancy';
import type { Authorizer } from '../authorizer';
import { canReadEntry } from './entry-access';
import { toRead, toWrite, may } from './requirement';

type RowOf<T extends TableName> = Extract<Delta, { readonly table: T }>['row'];
const OVERRIDE_INDEXES = `entries.${OVERRIDE_KINDS}`;
type RowRules = { readonly [T in TableName]: (authorizer: Authorizer, row: RowOf<T>) => boolean };

const readsKey = (authorizer: Authorizer, { key }: { readonly key: StoredName }): boolean =>
  authorizer.allows('key', 'read', key);
const readsNode = (authorizer: Authorizer, { node }: { readonly node: StoredName }): boolean =>
  authorizer.allows('node', 'read', node);
const readsService = (authorizer: Authorizer, name: StoredName): boolean =>
  name === '' || authorizer.allows('service', 'read', name);

function readsEntry(authorizer: Authorizer, row: EntryRow): boolean {
  // What was set for a node is for its agent. It may name services that others cannot read.
  if (row.kind.startsWith(OVERRIDE_KINDS)) return authorizer.allows('node', 'write', overrideFrom(row).node);
  // It names instances on any node.
  if (isIncident(row))
    return readsService(authorizer, row.name) && authorizer.allowsAll('node', 'read', tenantOf(row.name));
  return canReadEntry(authorizer, row);
}

const RULES: RowRules = {
  nodes: readsNode,
  coordinates: readsNode,
  services: (authorizer, row) => readsNode(authorizer, row) && readsService(authorizer, row.service),
  checks: (authorizer, row) => readsNode(authorizer, row) && readsService(authorizer, row.serviceName),
  kv: readsKey,
  lockDelays: readsKey,
  tombstones: readsKey,
  sessions: (authorizer, row) => may(authorizer, toRead.session(row)),
  entries: readsEntry,
  // One of them is the servers' token.
  settings: () => false,
  // `service.<name>` and `connect.<name>` tell that there is such a service, and `entries.override/<name>` such a node.
  indexes: (authorizer, { name }) =>
    name.startsWith(OVERRIDE_INDEXES)
      ? readsNode(authorizer, { node: decodedName(name.slice(OVERRIDE_INDEXES.length)) })
      : readsService(authorizer, decodedName(/^(?:service|connect)\.(.*)$/s.exec(name)?.[1] ?? '')),
};

/** Whether a token may read this row of the replicated state. */
export const canReadRow = <T extends TableName>(authorizer: Authorizer, table: T, row: RowOf<T>): boolean =>
  (RULES[table] as (authorizer: Authorizer, row: RowOf<T>) => boolean)(authorizer, row);

/** Returns a check that the token may read, with its credentials only if the token may also write it. */
export function shownCheck(authorizer: Authorizer, check: HealthCheck): HealthCheck {
  const masked = withoutCredentials(check);
  return masked === check || may(authorizer, toWrite.check(check)) ? check : masked;
}

/** Does the same for the rows of a change. Returns the change itself if nothing is masked. */
export function shownDelta<D extends Delta>(authorizer: Authorizer, delta: D): D {
  const change: Delta = delta;
  if (change.table !== 'checks') return delta;
  const row = shownCheck(authorizer, change.row);
  if (change.op !== 'put' || !change.before) return row === change.row ? delta : { ...delta, row };
  const before = shownCheck(authorizer, change.before);
  return row === change.row && before === change.before ? delta : { ...delta, row, before };
}

/** Whether a token may read the row of a change as it is, with nothing masked. */
export const canReadWhole = (authorizer: Authorizer, delta: Delta): boolean =>
  canRead(authorizer, delta) && shownDelta(authorizer, delta) === delta;

const canRead = (authorizer: Authorizer, { table, row }: Delta): boolean => canReadRow(authorizer, table, row);

/** The changes as a token may see them. A row that it could read and now cannot is deleted for it. */
export function visibleDeltas(authorizer: Authorizer, deltas: readonly Delta[]): readonly Delta[] {
  return deltas.flatMap((delta) => {
    if (canRead(authorizer, delta)) return [shownDelta(authorizer, delta)];
    const before = delta.op === 'put' ? delta.before : undefined;
    const deletion = before && ({ table: delta.table, op: 'delete', row: before } as Delta);
    return deletion && canRead(authorizer, deletion) ? [shownDelta(authorizer, deletion)] : [];
  });
}

/** The same for encoded rows of a snapshot. */
export function visibleRows(authorizer: Authorizer, rows: Uint8Array): Uint8Array {
  const deltas = decodeDeltas(rows);
  return deltas.every((delta) => canReadWhole(authorizer, delta))
    ? rows
    : encodeDeltas(visibleDeltas(authorizer, deltas));
}
