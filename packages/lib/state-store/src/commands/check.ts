import { indexedCheck, type HealthCheck } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { Transaction } from '../transaction/transaction';
import type { Unindexed } from './command';
import { isOverridden } from './override-records';
import { sameRow } from './same-row';
import { touchInstance, touchInstancesOn } from './service-indexes';
import { destroySession } from './session';

/** Creates or updates a check of an existing node or instance. Returns the error message of Consul, if any. */
export function ensureCheck(txn: Transaction, check: Unindexed<HealthCheck>): string | undefined {
  if (!txn.read.nodes.get(check.node)) return 'Missing node registration';
  if (check.checkId === '') return 'failed health check lookup: index error: object is missing a value for this index';
  if (check.serviceId !== '' && !txn.read.services.get(check.node, check.serviceId))
    return 'Missing service registration';
  if (!isOverridden(txn, check, check)) writeCheck(txn, check);
  return undefined;
}

/** A critical check invalidates the sessions that depend on it. */
export function writeCheck(txn: Transaction, check: Unindexed<HealthCheck>): void {
  const service = check.serviceId === '' ? undefined : txn.read.services.get(check.node, check.serviceId);
  const existing = txn.read.checks.get(check.node, check.checkId);
  const complete = {
    ...check,
    status: check.status === '' ? 'critical' : check.status,
    serviceName: service ? service.service : check.serviceName,
    serviceTags: service ? service.tags : check.serviceTags,
  };
  const row = indexedCheck(complete, { createIndex: existing?.createIndex ?? txn.index, modifyIndex: txn.index });
  if (!existing || !sameRow(existing, row)) storeCheck(txn, existing, row);
  if (row.status === 'critical') endSessions(txn, row);
}

/** Removes a check for whoever has registered it. */
export function removeCheck(txn: Transaction, node: StoredName, checkId: StoredName): void {
  if (!isOverridden(txn, { node, checkId })) deleteCheck(txn, node, checkId);
}

export function deleteCheck(txn: Transaction, node: StoredName, checkId: StoredName): void {
  const existing = txn.read.checks.get(node, checkId);
  if (!existing) return;
  touchSubject(txn, existing);
  txn.remove('checks', existing);
  txn.touch('checks');
  endSessions(txn, existing);
}

function storeCheck(txn: Transaction, existing: HealthCheck | undefined, row: HealthCheck): void {
  // A check may move to another instance: both are affected.
  if (existing && existing.serviceId !== row.serviceId) touchSubject(txn, existing);
  txn.put('checks', row);
  txn.touch('checks');
  touchSubject(txn, row);
}

/** The instances that the check concerns: one, or all on the node. */
function touchSubject(txn: Transaction, check: HealthCheck): void {
  if (check.serviceId === '') return touchInstancesOn(txn, check.node);
  const instance = txn.read.services.get(check.node, check.serviceId);
  if (instance) touchInstance(txn, instance);
}

function endSessions(txn: Transaction, check: HealthCheck): void {
  for (const session of txn.read.sessions.dependingOn(check.node, check.checkId)) destroySession(txn, session.id);
}
