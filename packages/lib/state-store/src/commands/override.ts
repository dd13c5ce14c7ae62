import { maintenanceCheck, overrideKind, overrideName, type CheckSubject, type Override } from '@tribune/model';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import { overrideFrom } from '../queries/overrides';
import type { Transaction } from '../transaction/transaction';
import type { OverrideCommand } from './command';
import type { Outcome } from './outcome';
import { ownCheckOf, storeOverride } from './override-records';
import { checkOfSubject, nodeSubject, subjectOf, writeOverridingChecks } from './overriding-checks';
import { ensureService } from './service';

const DONE: Outcome = { kind: 'done', ok: true };
const NOT_MET: Outcome = { kind: 'done', ok: false };

export function applyOverride(txn: Transaction, command: OverrideCommand): Outcome {
  const { node, serviceId = NO_NAME, cas } = command;
  const row = txn.read.entries.get(overrideKind(node), overrideName(serviceId));
  const subject = subjectIn(txn, node, serviceId);
  if (!row && !subject) return NOT_MET;
  if (cas !== undefined && cas !== (row?.modifyIndex ?? 0)) return NOT_MET;
  const before = row ? overrideFrom(row) : { node: subject!.node };
  const after = withOwnCheck(txn, subject, before, changed(before, command));
  storeOverride(txn, serviceId, after);
  if (!subject) return DONE;
  writeOverridingChecks(txn, subject, before, after);
  if (before.weight !== after.weight) weighAgain(txn, subject);
  return DONE;
}

function subjectIn({ read }: Transaction, node: StoredName, serviceId: StoredName): CheckSubject | undefined {
  const found = serviceId === '' ? read.nodes.get(node) : read.services.get(node, serviceId);
  return found && ('service' in found ? subjectOf(found) : nodeSubject(found));
}

/** Absent fields stay. A reason and an end are only kept for what they are about. */
function changed(before: Override, command: OverrideCommand): Override {
  const next = <T>(given: T | null | undefined, old: T | undefined): T | undefined =>
    given === undefined ? old : (given ?? undefined);
  const maintenance = next(command.maintenance, before.maintenance);
  const removed = command.removed === false ? undefined : before.removed;
  const drain = next(command.drain, before.drain) ? true : undefined;
  return {
    node: before.node,
    maintenance,
    drain,
    drainUntilMs: drain && next(command.drainUntilMs, before.drainUntilMs),
    weight: next(command.weight, before.weight),
    reason: maintenance || drain ? next(command.reason, before.reason) : undefined,
    removed,
    removedAs: removed && before.removedAs,
    service: removed && before.service,
    own: before.own,
  };
}

/** The agent's own maintenance check is remembered while servers decide about it. */
function withOwnCheck(
  txn: Transaction,
  subject: CheckSubject | undefined,
  before: Override,
  after: Override,
): Override {
  if (after.maintenance === undefined) return { ...after, own: undefined };
  if (before.maintenance !== undefined || !subject) return after;
  const own = checkOfSubject(txn, subject, maintenanceCheck(subject.serviceId).checkId);
  return { ...after, own: own && own !== 'foreign' ? ownCheckOf(own) : undefined };
}

/** Registers the instances again as they are: that gives them the weight that is now set. */
function weighAgain(txn: Transaction, { node, serviceId }: CheckSubject): void {
  const { services } = txn.read;
  const instances = serviceId === '' ? services.onNode(node) : [services.get(node, serviceId)!];
  for (const instance of instances) ensureService(txn, instance);
}
