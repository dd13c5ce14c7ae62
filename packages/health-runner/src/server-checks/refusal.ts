import { EMPTY_CHECK_DEFINITION, type HealthCheck } from '@tribune/model';
import { isAddressRefusal } from '@tribune/platform';
import { critical } from '../checks/probe';
import type { Assignment } from './running-checks';

const NOT_RUN = 'This check is not run: ';
/** A new registration can reset the status and the output, so the reason is reported again. */
const REPORT_INTERVAL_NS = 2e9;

/** Whether an output says that the server has not tried to reach the target. */
export const isRefusal = (output: string): boolean => output.startsWith(NOT_RUN) || isAddressRefusal(output);

/** Returns what remains of an output with `discard_check_output`. A response can imitate a refusal, so no part of it is kept. */
export function withoutResponse(output: string): string {
  if (output.startsWith(NOT_RUN)) return output;
  return isAddressRefusal(output) ? `${NOT_RUN}servers may not connect to its address` : '';
}

/** Returns an assignment that connects nowhere, and keeps the check critical with the reason. */
export const refusedCheck = (row: HealthCheck, reason: string): Assignment => ({
  row,
  // The reason is part of the definition, so that a new one restarts the check.
  definition: { ...EMPTY_CHECK_DEFINITION, name: reason, intervalNs: REPORT_INTERVAL_NS },
  probe: { type: 'refused', create: () => ({ run: () => Promise.resolve(critical(NOT_RUN + reason)) }) },
});
