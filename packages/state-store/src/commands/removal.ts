import { CONSUL_SERVICE_NAME, SERF_HEALTH_CHECK_ID } from '@tribune/model';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import { overrideOf } from '../queries/overrides';
import type { Transaction } from '../transaction/transaction';
import { deleteNode } from './node';
import { forgetOverride, forgetOverridesOn, storeOverride } from './override-records';
import { deleteService } from './service';

/**
 * Removes an instance, and what was set for it. If that `lasts`, it is remembered for the agent of the node, which would
 * otherwise register the instance again. Nodes without an agent have no such check.
 */
export function removeInstance(txn: Transaction, node: StoredName, id: StoredName, lasts: boolean): void {
  const instance = txn.read.services.get(node, id);
  const hasAgent = txn.read.checks.get(node, SERF_HEALTH_CHECK_ID) !== undefined;
  deleteService(txn, node, id);
  // The leader registers the servers themselves.
  if (lasts && hasAgent && instance && instance.service !== CONSUL_SERVICE_NAME)
    storeOverride(txn, id, { node: instance.node, removed: true, service: instance.service });
  else if (!lasts || !overrideOf(txn.read, node, id)?.removed) forgetOverride(txn, node, id);
}

/**
 * Removes a node with everything on it. Without `lasts` it has left: what was set for it holds when it returns. One that
 * has failed is only cleared away: it returns when its agent does. Servers always return, as clients must find them.
 */
export function removeNode(txn: Transaction, name: StoredName, lasts: boolean): void {
  const node = txn.read.nodes.get(name);
  const isAlive = txn.read.checks.get(name, SERF_HEALTH_CHECK_ID)?.status === 'passing';
  const isServer = txn.read.services.get(name, CONSUL_SERVICE_NAME)?.service === CONSUL_SERVICE_NAME;
  deleteNode(txn, name);
  if (!lasts) {
    if (overrideOf(txn.read, name)?.removed) forgetOverride(txn, name, NO_NAME);
    return;
  }
  // Removed twice: the first removal still holds.
  if (!node && overrideOf(txn.read, name)?.removed) return;
  forgetOverridesOn(txn, name);
  if (node && isAlive && !isServer) storeOverride(txn, NO_NAME, { node: node.node, removed: true });
}
