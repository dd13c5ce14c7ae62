import { writeCheck } from '../commands/check';
import { deleteEntry } from '../commands/entry-delete';
import { deleteNode, sameName } from '../commands/node';
import { nodeSubject, resumeOverride } from '../commands/overriding-checks';
import { addressPeerServices } from '../commands/peer-address';
import { ensureService } from '../commands/service';
import type { Tables } from '../tables/tables';
import { Transaction } from '../transaction/transaction';
import type { EntryRow, Rows, TableName } from '../view/delta';
import type { HeldRows } from './held-rows';
import { KeptRecords, type RestoreChoice } from './kept-records';

/** Gives the tables of the cluster's own backup the records that stay. Returns the reason if that is impossible. */
export function keepPresent(staged: Tables, present: Tables, choice: RestoreChoice, level: number): string | undefined {
  const saved = staged.clone();
  const kept = new KeptRecords(present, saved, choice);
  const { obstacle } = kept.tenants;
  if (obstacle !== undefined) return obstacle;
  const txn = new Transaction(staged, choice.index, level);
  const settle = <T extends TableName>(table: T, rows: Iterable<Rows[T]>): void => {
    for (const row of rows) {
      const before = saved.table(table).find(row);
      const after = kept.rowAfter(table, before, present.table(table).find(row));
      if (after !== before) store(txn, table, row, after);
    }
  };
  // Without sessions in the staged tables, no change of the catalog can end one.
  for (const session of saved.sessions.rows()) staged.sessions.remove(session);
  for (const table of ['settings', 'entries', 'lockDelays'] as const) {
    settle(table, saved.table(table).rows());
    settle(table, present.table(table).rows());
  }
  keepCatalog(txn, kept.held);
  for (const instance of present.services.rows()) {
    const before = instance.enableTagOverride ? saved.services.find(instance) : undefined;
    if (before) ensureService(txn, kept.rowAfter('services', before, instance)!);
  }
  for (const session of present.sessions.rows()) staged.sessions.put(session);
  for (const { id } of saved.sessions.rows()) settle('kv', saved.kv.heldBy(id));
  settle('kv', kept.held.keys);
  for (const entry of present.kv.rows()) if (entry.lockIndex > 0) settle('kv', [entry]);
  return undefined;
}

/** Entries can have virtual addresses, which come and go with them. */
function store<T extends TableName>(txn: Transaction, table: T, like: Rows[T], row: Rows[T] | undefined): void {
  if (!row) return table === 'entries' ? deleteEntry(txn, like as EntryRow) : txn.remove(table, like);
  txn.put(table, row);
  if (table === 'entries') addressPeerServices(txn, row as EntryRow);
}

function keepCatalog(txn: Transaction, { nodes, instances, checks }: HeldRows): void {
  for (const node of nodes) {
    const former = node.id === '' ? undefined : txn.read.nodes.byId(node.id);
    if (former && !sameName(former.node, node.node)) deleteNode(txn, former.node);
    const isThere = txn.read.nodes.get(node.node) !== undefined;
    txn.put('nodes', node);
    if (!isThere) resumeOverride(txn, nodeSubject(node));
  }
  for (const instance of instances) ensureService(txn, instance);
  for (const check of checks) writeCheck(txn, check);
}
