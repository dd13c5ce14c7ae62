import type { REASON_KINDS } from '@tribune/http-api';
import {
  decidingChecks,
  isDrain,
  isMaintenance,
  SERF_HEALTH_CHECK_ID,
  type CheckServiceNode,
  type HealthCheck,
} from '@tribune/model';
import { localName } from '@tribune/tenancy';

/** Why an answer lacks an instance, or has it all the same, as JSON. */
export interface Reason {
  readonly Kind: (typeof REASON_KINDS)[number];
  /** A sentence for people. */
  readonly Text: string;
  /** Of the check that decides. */
  readonly CheckID?: string;
  readonly Output?: string;
}

export const checkReasons =
  (onlyPassing: boolean) =>
  ({ checks }: CheckServiceNode): readonly Reason[] =>
    decidingChecks(checks, onlyPassing).map(checkReason);

/** Why answers have an unhealthy instance. */
export function protectionReason({ service, checks }: CheckServiceNode): Reason | undefined {
  if (!service.isProtected) return undefined;
  const problems = decidingChecks(checks, true).map((check) => checkReason(check).Text);
  return { Kind: 'protection', Text: `Protected, as too few instances are healthy. ${problems.join('. ')}` };
}

function checkReason(check: HealthCheck): Reason {
  const { output: Output, name, status, notes } = check;
  const CheckID = localName(check.checkId);
  if (check.checkId === SERF_HEALTH_CHECK_ID) return { Kind: 'node', Text: 'The node has failed', CheckID, Output };
  if (isMaintenance(check)) {
    const Text = `The ${check.serviceId === '' ? 'node' : 'instance'} is in maintenance: ${notes}`;
    return { Kind: 'maintenance', Text, CheckID, Output };
  }
  if (isDrain(check)) {
    const Text = `The ${check.serviceId === '' ? 'node' : 'instance'} is drained: ${notes}`;
    return { Kind: 'drain', Text, CheckID, Output };
  }
  return { Kind: 'check', Text: `The check ${JSON.stringify(name || CheckID)} is ${status}`, CheckID, Output };
}
