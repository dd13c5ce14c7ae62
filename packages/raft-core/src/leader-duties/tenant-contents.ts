/** Finds what is left of a tenant that is being deleted, as the commands that remove it. */
import { entryKind, HISTORY_PURGE, isOfPeer, NAMESPACE } from '@tribune/model';
import { declareSize, type Size } from '@tribune/platform';
import {
  inTenant,
  tenantOfRow,
  type Command,
  type EntryRow,
  type ReadTables,
  type TxnOperation,
} from '@tribune/state-store';
import { ANY_NAMESPACE, isWithin, type Tenant } from '@tribune/tenancy';

/** The servers apply a command in one turn of the event loop. */
const ROWS_PER_STEP = declareSize({ name: 'raft-core.deletedRowsPerStep', default: 256, min: 2 });
/** A session or a node takes its locks or instances with it, so fewer of them make a step. */
const OWNERS_PER_STEP = declareSize({ name: 'raft-core.deletedOwnersPerStep', default: 32, min: 1 });
const NAME_LENGTH_PER_STEP = declareSize({ name: 'raft-core.deletedNameLength', default: 128 * 1024, min: 1024 });

/** Returns the commands of the next step, and none when the tenant has only entries left. */
export function nextRemovals(all: ReadTables, scope: Tenant): readonly Command[] {
  const tables = inTenant(all, scope);
  // Sessions come before keys, so that the history shows which keys existed only for a session.
  const sessions = first(tables.sessions.rows(), OWNERS_PER_STEP);
  if (sessions.length > 0) return sessions.map(({ id }) => ({ type: 'session-destroy', id }));
  const keys = keyDeletions(tables);
  if (keys.length > 0) return [{ type: 'txn', operations: keys }];
  const instances = first(tables.services.rows(), ROWS_PER_STEP);
  if (instances.length > 0) return instances.map(({ node, id }) => ({ type: 'deregister', node, serviceId: id }));
  const nodes = scope.namespace === ANY_NAMESPACE ? first(tables.nodes.rows(), OWNERS_PER_STEP) : [];
  return nodes.map(({ node }) => ({ type: 'deregister', node }));
}

function keyDeletions({ kv }: ReadTables): readonly TxnOperation[] {
  const operations: TxnOperation[] = [];
  let length = 0;
  for (const { key } of first(kv.rows(), ROWS_PER_STEP)) {
    operations.push({ kind: 'kv', operation: { verb: 'delete', key } });
    if (NAME_LENGTH_PER_STEP.isExceededBy((length += key.length))) break;
  }
  return operations;
}

function first<Row>(rows: Iterable<Row>, count: Size): Row[] {
  const found: Row[] = [];
  for (const row of rows) if (count.isReachedBy(found.push(row))) break;
  return found;
}

/** Whether an entry is deleted with a tenant. Purges of the history stay, for servers that were down. */
export function isEntryOf(scope: Tenant, row: EntryRow): boolean {
  if (row.kind === HISTORY_PURGE) return false;
  const isOfPartition = row.kind === NAMESPACE || isOfPeer(row.kind);
  if (isOfPartition && scope.namespace !== ANY_NAMESPACE) return false;
  return isWithin(scope, tenantOfRow({ table: 'entries', row }));
}

/** Entries of the state machine end with the rows that they describe, and namespaces must outlast their contents. */
export const isDeletedLast = ({ kind }: EntryRow): boolean =>
  kind === NAMESPACE || entryKind(kind)?.writtenBy === 'leader';
