import { expiredLeaseCheck, type ServiceInstance } from '@tribune/model';
import { isGroupProtected } from '../protection/incident';
import { judgedBy, thresholdFor } from '../protection/thresholds';
import type { ReadTables } from '../tables/tables';
import type { Transaction } from '../transaction/transaction';
import { writeCheck } from './check';
import { subjectOf } from './overriding-checks';

/** Whether the lease of this instance has ended, and it is only there because its service has a threshold. */
export const hasExpiredLease = ({ checks }: Pick<ReadTables, 'checks'>, { node, id }: ServiceInstance): boolean =>
  checks.get(node, expiredLeaseCheck(id).checkId) !== undefined;

/**
 * If many leases end at once, the network is more likely at fault than the instances. So where the service has a
 * `ProtectionThreshold`, the instance first becomes critical, and is removed later, unless the service is protected then.
 */
export function staysAfterExpiry(txn: Transaction, instance: ServiceInstance): boolean {
  if (instance.lease?.isEnding || thresholdFor(txn.read, instance) === 0) return false;
  if (hasExpiredLease(txn.read, instance)) return isGroupProtected(txn.read, judgedBy(txn.read, instance));
  const check = { ...subjectOf(instance), ...expiredLeaseCheck(instance.id), status: 'critical', definition: {} };
  writeCheck(txn, check);
  return true;
}
