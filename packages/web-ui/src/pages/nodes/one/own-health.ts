import type { HealthState } from '../../../parts/health';
import { checksText, overrideKindOf, stateOf, type Check } from '../../service/instance';

export const ownChecks = (checks: readonly Check[] | null): readonly Check[] =>
  (checks ?? []).filter(({ ServiceID }) => ServiceID === '');

/** Without the checks of its services. A node that has failed is down, also while it is out of service. */
export function ownHealth(checks: readonly Check[]): { readonly state: HealthState; readonly text: string } {
  const all = ownChecks(checks);
  const measured = { Checks: all.filter((check) => !overrideKindOf(check)) };
  const own = stateOf(measured) === 'critical' ? measured : { Checks: all };
  const state = stateOf(own);
  const text = state === 'passing' ? passingText(own.Checks.length) : checksText(own).replace(/^node: /, '');
  return { state, text: text.charAt(0).toUpperCase() + text.slice(1) };
}

const passingText = (checks: number): string =>
  checks === 0 ? 'no checks' : checks === 1 ? 'its check is passing' : `all ${checks} checks are passing`;
