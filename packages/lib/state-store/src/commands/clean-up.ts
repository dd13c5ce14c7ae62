/** Removals through Consul's routes, as clean-up jobs send them. They remove rows, and keep what operators have set. */
import { aggregatedStatus, CONSUL_SERVICE_NAME, isLeasedNode, SERF_HEALTH_CHECK_ID } from '@tribune/model';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import { overrideOf, overridesOn } from '../queries/overrides';
import type { Transaction } from '../transaction/transaction';
import { deleteNode } from './node';
import { forgetOverride, forgetOverridesOn, storeOverride, withoutRemoval } from './override-records';
import { deleteService } from './service';

export const hasAgent = ({ read }: Transaction, node: StoredName): boolean =>
  read.checks.get(node, SERF_HEALTH_CHECK_ID) !== undefined;

export function cleanUpInstance(txn: Transaction, node: StoredName, id: StoredName): void {
  const { services, checks } = txn.read;
  const instance = services.get(node, id);
  if (!instance) return;
  const { service, lease } = instance;
  // This is the status that the job has seen, so the end of a drain is a recovery.
  const removedAs = aggregatedStatus([...checks.ofInstance(node, NO_NAME), ...checks.ofInstance(node, id)]);
  const override = overrideOf(txn.read, node, id);
  deleteService(txn, node, id);
  if (!hasAgent(txn, node)) {
    // An external instance is deregistered through these routes, and the drain of an ending lease is its holder's own.
    if (!lease || lease.isEnding) forgetOverride(txn, node, id);
    else if (override) storeOverride(txn, id, { ...override, removed: true, service });
  } else if (service !== CONSUL_SERVICE_NAME)
    storeOverride(txn, id, { ...override, node: instance.node, own: undefined, removed: true, removedAs, service });
}

/** The node returns with its agent, and so do the instances that a job has removed before. */
export function cleanUpNode(txn: Transaction, node: StoredName): void {
  if (!txn.read.nodes.get(node)) return;
  if (hasAgent(txn, node)) {
    for (const [id, override] of overridesOn(txn.read, node))
      if (override.removedAs) storeOverride(txn, id, withoutRemoval(override));
  } else if (isLeasedNode(node)) {
    for (const { id } of txn.read.services.onNode(node)) cleanUpInstance(txn, node, id);
  } else forgetOverridesOn(txn, node);
  deleteNode(txn, node);
}
