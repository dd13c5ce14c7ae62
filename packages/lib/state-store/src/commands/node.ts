import { quoteGo } from '@tribune/http-api';
import { indexedNode, isLeasedNode, SERF_HEALTH_CHECK_ID, type Node } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { ownerOfName } from '../tenancy/stored-names';
import type { Transaction } from '../transaction/transaction';
import { deleteCheck } from './check';
import type { CoordinateUpdateCommand, Unindexed } from './command';
import { moveOverrides } from './override-records';
import { nodeSubject, resumeOverride } from './overriding-checks';
import { sameRow } from './same-row';
import { deleteService } from './service';
import { touchInstancesOn } from './service-indexes';
import { destroySession } from './session';
import type { Outcome } from './outcome';

/**
 * Creates or updates a node. A known id with another name renames the node: the old name and everything on it are
 * removed. Returns the error message of Consul, if any.
 */
export function ensureNode(txn: Transaction, node: Unindexed<Node>): string | undefined {
  if (node.node === '') return 'failed inserting node: object missing primary index';
  if (node.id !== '' && isLeasedNode(node.node) && isSynthetic(txn.read.nodes.get(node.node)))
    return `Node name ${node.node} is reserved for instances without an agent`;
  const byId = node.id === '' ? undefined : txn.read.nodes.byId(node.id);
  if (byId && isElsewhere(txn, byId, node)) return `Node ID ${quoteGo(node.id)} is used in another partition`;
  const renames = byId !== undefined && !sameName(byId.node, node.node);
  if (node.id !== '' && (!byId || renames)) {
    const taken = nameTaken(txn, node, { byNodeWithoutId: renames });
    if (taken)
      return `Error while renaming Node ID: ${quoteGo(node.id)}${renames ? ` (${node.address})` : ''}: ${taken}`;
  }
  if (renames) {
    moveOverrides(txn, byId.node, node.node);
    deleteNode(txn, byId.node);
  }
  storeNode(txn, byId ?? txn.read.nodes.get(node.node), node);
  return undefined;
}

/** A node is never renamed into another partition: that would remove it from its own. */
export const isElsewhere = ({ read }: Transaction, known: Node, given: Pick<Node, 'node'>): boolean =>
  ownerOfName(read, known.node).partition !== ownerOfName(read, given.node).partition;

/** An agent with this name would remove the instances that it does not know. */
const isSynthetic = (node: Node | undefined): boolean => node?.id === '' && node.meta?.['synthetic-node'] === 'true';

function storeNode(txn: Transaction, existing: Node | undefined, node: Unindexed<Node>): void {
  const row = indexedNode(node, { createIndex: existing?.createIndex ?? txn.index, modifyIndex: txn.index });
  if (existing && sameRow(existing, row)) return;
  const isThere = txn.read.nodes.get(node.node) !== undefined;
  txn.put('nodes', row);
  txn.touch('nodes');
  touchInstancesOn(txn, node.node);
  if (!isThere) resumeOverride(txn, nodeSubject(row));
}

/** A name is reserved while another node with it is alive in gossip. A failed or external node is replaced. */
function nameTaken(
  txn: Transaction,
  node: Unindexed<Node>,
  counts: { readonly byNodeWithoutId: boolean },
): string | undefined {
  const holder = txn.read.nodes.get(node.node);
  if (!holder || holder.id === node.id || (holder.id === '' && !counts.byNodeWithoutId)) return undefined;
  const serf = txn.read.checks.get(holder.node, SERF_HEALTH_CHECK_ID);
  if (!serf || serf.status === 'critical') return undefined;
  return `Node name ${node.node} is reserved by node ${holder.id} with name ${holder.node} (${holder.address})`;
}

/** Removes the node, its services, checks, coordinates and sessions. */
export function deleteNode(txn: Transaction, name: StoredName): void {
  const node = txn.read.nodes.get(name);
  if (!node) return;
  for (const service of txn.read.services.onNode(name)) deleteService(txn, name, service.id);
  for (const check of txn.read.checks.onNode(name)) deleteCheck(txn, name, check.checkId);
  for (const coordinate of txn.read.coordinates.ofNode(name)) {
    txn.remove('coordinates', coordinate);
    txn.touch('coordinates');
  }
  txn.remove('nodes', node);
  txn.touch('nodes');
  for (const session of txn.read.sessions.onNode(name)) destroySession(txn, session.id);
}

export function sameName(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

/** Coordinates of unregistered nodes are ignored: they would never be deleted. */
export function applyCoordinateUpdate(txn: Transaction, { updates }: CoordinateUpdateCommand): Outcome {
  for (const row of updates) {
    if (!txn.read.nodes.get(row.node)) continue;
    const existing = txn.read.coordinates.find(row);
    if (existing && sameRow(existing, row)) continue;
    txn.put('coordinates', row);
    txn.touch('coordinates');
  }
  return { kind: 'done', ok: true };
}
