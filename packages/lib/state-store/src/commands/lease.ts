import { isOverrideCheck, leasedNodeOf, type HealthCheck, type ServiceInstance } from '@tribune/model';
import type { Transaction } from '../transaction/transaction';
import { deleteCheck } from './check';
import type { LeaseEndCommand, RegisterCommand, Unindexed } from './command';
import type { Outcome } from './outcome';
import { staysAfterExpiry } from './expired-lease';
import { applyOverride } from './override';
import { removeInstance } from './removal';
import { sameRow } from './same-row';
import { ensureService } from './service';

/** Whether the registration is for the holder of a lease, and another process has taken the instance over. */
export function isHeldByAnother({ read }: Transaction, { node, service, heldBy }: RegisterCommand): boolean {
  if (heldBy === undefined || !service) return false;
  const existing = read.services.get(node.node, service.id);
  return existing !== undefined && existing.lease?.id !== heldBy;
}

/**
 * The checks of a leased instance as they are now registered. Nobody else registers them, so the list is complete. Those that stay
 * the same keep their state: whoever runs them has not run the new ones yet.
 */
export function replaceLeasedChecks(
  txn: Transaction,
  { node, service, checks }: RegisterCommand,
): RegisterCommand['checks'] {
  if (!service?.lease) return checks;
  const before = txn.read.checks.ofInstance(node.node, service.id);
  const kept = new Set(checks.map(({ checkId }) => checkId.toLowerCase()));
  for (const check of before)
    if (!kept.has(check.checkId.toLowerCase()) && !isOverrideCheck(check)) deleteCheck(txn, check.node, check.checkId);
  return checks.map((check) => withState(check, txn.read.checks.get(check.node, check.checkId)));
}

function withState(check: Unindexed<HealthCheck>, before: HealthCheck | undefined): Unindexed<HealthCheck> {
  const isSame = before && sameRow(before.definition, check.definition) && before.type === check.type;
  return isSame && check.status === '' ? { ...check, status: before.status, output: before.output } : check;
}

/** A process that registers an instance is there to stay: the end of its predecessor's lease is over. */
export function endRelease(txn: Transaction, { node, service }: RegisterCommand): void {
  const existing = service?.lease && txn.read.services.get(node.node, service.id);
  if (existing?.lease?.isEnding)
    applyOverride(txn, { type: 'override', node: existing.node, serviceId: existing.id, drain: null });
}

/** `ok: false` if another process holds one of the instances. An instance that is gone has been released. */
export function applyLeaseEnd(txn: Transaction, { leases, drainMs, isExpired = false }: LeaseEndCommand): Outcome {
  let ok = true;
  for (const { instance, lease } of leases) {
    const row = txn.read.services.get(leasedNodeOf(instance), instance);
    if (!row) continue;
    if (row.lease?.id !== lease) ok = false;
    else if (drainMs !== undefined) drain(txn, row, drainMs);
    else if (!isExpired || !staysAfterExpiry(txn, row)) removeInstance(txn, row.node, row.id, { lasts: false });
  }
  return { kind: 'done', ok };
}

/** No new requests from now on. Without a renewal, the instance is removed after this time. */
function drain(txn: Transaction, row: ServiceInstance, drainMs: number): void {
  ensureService(txn, { ...row, lease: { ...row.lease!, ttlMs: drainMs, isEnding: true } });
  // An end that was set for an earlier drain would return the instance to use.
  applyOverride(txn, { type: 'override', node: row.node, serviceId: row.id, drain: true, drainUntilMs: null });
}
