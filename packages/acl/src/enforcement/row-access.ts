import { OVERRIDE_KINDS } from '@tribune/model';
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
import { toRead, may } from './requirement';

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

const canRead = (authorizer: Authorizer, { table, row }: Delta): boolean => canReadRow(authorizer, table, row);

/** The changes as a token may see them. A row that it could read and now cannot is deleted for it. */
export function visibleDeltas(authorizer: Authorizer, deltas: readonly Delta[]): readonly Delta[] {
  return deltas.flatMap((delta) => {
    if (canRead(authorizer, delta)) return [delta];
    const before = delta.op === 'put' ? delta.before : undefined;
    const deletion = before && ({ table: delta.table, op: 'delete', row: before } as Delta);
    return deletion && canRead(authorizer, deletion) ? [deletion] : [];
  });
}

/** The same for encoded rows of a snapshot. */
export function visibleRows(authorizer: Authorizer, rows: Uint8Array): Uint8Array {
  const deltas = decodeDeltas(rows);
  return deltas.every((delta) => canRead(authorizer, delta)) ? rows : encodeDeltas(visibleDeltas(authorizer, deltas));
}
