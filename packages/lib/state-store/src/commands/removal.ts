import {
  aggregatedStatus,
  CONSUL_SERVICE_NAME,
  isOverrideCheck,
  KEPT_OVERRIDES_LEVEL,
  RECOVERY_LEVEL,
  SERF_HEALTH_CHECK_ID,
  type Override,
} from '@tribune/model';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import { overrideOf } from '../queries/overrides';
import type { Transaction } from '../transaction/transaction';
import { cleanUpInstance, cleanUpNode, hasAgent } from './clean-up';
import type { DeregisterCommand } from './command';
import { deleteNode } from './node';
import { forgetOverride, forgetOverridesOn, storeOverride } from './override-records';
import { deleteService } from './service';

type Removal = Pick<DeregisterCommand, 'lasts' | 'heals'>;

const heals = (txn: Transaction, removal: Removal): boolean => removal.heals === true && txn.level >= RECOVERY_LEVEL;

const isCleanUp = (txn: Transaction, removal: Removal): boolean =>
  removal.lasts === true && removal.heals === true && txn.level >= KEPT_OVERRIDES_LEVEL;

/** At level 7 the removal replaces a drain, which therefore does not count. */
function healthOf({ read: { checks } }: Transaction, node: StoredName, id: StoredName): Override['removedAs'] {
  const all = [...checks.ofInstance(node, NO_NAME), ...checks.ofInstance(node, id)];
  return aggregatedStatus(all.filter((check) => !isOverrideCheck(check)));
}

/**
 * Removes an instance, and what was set for it. If that `lasts`, it is remembered for the agent of the node, which would
 * otherwise register the instance again. Nodes without an agent have no such check.
 */
export function removeInstance(txn: Transaction, node: StoredName, id: StoredName, removal: Removal): void {
  if (isCleanUp(txn, removal)) return cleanUpInstance(txn, node, id);
  const { lasts } = removal;
  const instance = txn.read.services.get(node, id);
  const isRemembered = lasts && hasAgent(txn, node);
  const removedAs = heals(txn, removal) ? healthOf(txn, node, id) : undefined;
  const before = overrideOf(txn.read, node, id);
  deleteService(txn, node, id);
  // The leader registers the servers themselves.
  if (isRemembered && instance && instance.service !== CONSUL_SERVICE_NAME)
    storeOverride(txn, id, { node: instance.node, removed: true, removedAs, service: instance.service });
  else if (!lasts || !before?.removed) forgetOverride(txn, node, id);
  else if (before.removedAs && !removedAs && txn.level >= RECOVERY_LEVEL)
    storeOverride(txn, id, { ...before, removedAs });
}

/**
 * Removes a node with everything on it. Without `lasts` it has left: what was set for it holds when it returns. One that
 * has failed is only cleared away: it returns when its agent does. Servers always return, as clients must find them.
 */
export function removeNode(txn: Transaction, name: StoredName, removal: Removal): void {
  if (isCleanUp(txn, removal)) return cleanUpNode(txn, name);
  const node = txn.read.nodes.get(name);
  const isAlive = txn.read.checks.get(name, SERF_HEALTH_CHECK_ID)?.status === 'passing';
  const isServer = txn.read.services.get(name, CONSUL_SERVICE_NAME)?.service === CONSUL_SERVICE_NAME;
  deleteNode(txn, name);
  if (!removal.lasts) {
    if (overrideOf(txn.read, name)?.removed) forgetOverride(txn, name, NO_NAME);
    return;
  }
  // Removed twice: the first removal still holds.
  if (!node && overrideOf(txn.read, name)?.removed) return;
  forgetOverridesOn(txn, name);
  if (node && isAlive && !isServer && !heals(txn, removal))
    storeOverride(txn, NO_NAME, { node: node.node, removed: true });
}
