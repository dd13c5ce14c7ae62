import {
  drainCheck,
  maintenanceCheck,
  overridingChecks,
  type CheckSubject,
  type HealthCheck,
  type Node,
  type Override,
  type ServiceInstance,
} from '@tribune/model';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import { overrideOf } from '../queries/overrides';
import type { Transaction } from '../transaction/transaction';
import { deleteCheck, writeCheck } from './check';
import { storeOverride, withoutRemoval } from './override-records';

export const subjectOf = ({ node, id, service, tags }: ServiceInstance): CheckSubject => ({
  ...{ node, serviceId: id, serviceName: service, serviceTags: tags },
});

export const nodeSubject = ({ node }: Pick<Node, 'node'>): CheckSubject => ({
  ...{ node, serviceId: NO_NAME, serviceName: NO_NAME, serviceTags: null },
});

/** The check of a node or an instance with this id. Somebody can have given the id to a check of another one, which stays. */
export function checkOfSubject(
  { read }: Transaction,
  subject: CheckSubject,
  checkId: StoredName,
): HealthCheck | 'foreign' | undefined {
  const check = read.checks.get(subject.node, checkId);
  return check && check.serviceId.toLowerCase() !== subject.serviceId.toLowerCase() ? 'foreign' : check;
}

/** The checks as `after` wants them. What is no longer set returns to the agent's own. */
export function writeOverridingChecks(
  txn: Transaction,
  subject: CheckSubject,
  before: Partial<Override>,
  after: Override,
): void {
  const { serviceId } = subject;
  const wanted = new Map(overridingChecks(subject, after).map((check) => [check.checkId, check]));
  const maintenance = maintenanceCheck(serviceId).checkId;
  const isMaintenanceSet = before.maintenance !== undefined || after.maintenance !== undefined;
  if (before.own && after.maintenance === undefined)
    wanted.set(maintenance, { ...subject, ...before.own, checkId: maintenance, definition: {} });
  const decided = [
    ...(isMaintenanceSet ? [maintenance] : []),
    ...(before.drain || after.drain ? [drainCheck(serviceId).checkId] : []),
  ];
  for (const checkId of decided) {
    if (checkOfSubject(txn, subject, checkId) === 'foreign') continue;
    const check = wanted.get(checkId);
    if (check) writeCheck(txn, check);
    else deleteCheck(txn, subject.node, checkId);
  }
}

/** A node or an instance was registered that was not there: its removal is over, and what was set before holds again. */
export function resumeOverride(txn: Transaction, subject: CheckSubject): void {
  const override = overrideOf(txn.read, subject.node, subject.serviceId);
  if (!override) return;
  const rest = withoutRemoval(override);
  storeOverride(txn, subject.serviceId, rest);
  writeOverridingChecks(txn, subject, {}, rest);
}
