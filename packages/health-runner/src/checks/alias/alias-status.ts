import type { HealthCheck } from '@tribune/model';
import { localName, type StoredName } from '@tribune/tenancy';
import type { Observation } from '../../core/check-state';
import { critical, passing } from '../probe';

type AliasedCheck = Pick<HealthCheck, 'name' | 'status' | 'output' | 'serviceId'>;

export interface AliasTarget {
  /** '' for the agent's own node. */
  readonly node: StoredName;
  /** '' for an alias of the node: only its own checks count. */
  readonly serviceId: StoredName;
}

/**
 * The status of an alias: the most severe status of the node's own checks and the service's checks, with the output of
 * that check. A missing service is critical; one without checks is passing.
 */
export function aliasStatus(target: AliasTarget, checks: readonly AliasedCheck[], serviceExists: boolean): Observation {
  const included = checks.filter((check) => check.serviceId === '' || check.serviceId === target.serviceId);
  const isFound = included.some((check) => check.serviceId === target.serviceId);
  if (!isFound && !serviceExists) {
    return critical(`Service ${localName(target.serviceId)} could not be found on node ${localName(target.node)}`);
  }
  const decisive =
    included.find(({ status }) => status === 'critical') ?? included.findLast(({ status }) => status === 'warning');
  if (!decisive) return passing(included.length > 0 ? 'All checks passing.' : 'No checks found.');
  return { status: decisive.status, output: `Aliased check "${decisive.name}" failing: ${decisive.output}` };
}
