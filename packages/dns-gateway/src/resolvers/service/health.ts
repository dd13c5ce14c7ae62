import type { CheckServiceNode } from '@tribune/model';

/**
 * The weight that goes with the worst of the checks; 1 for a state that Consul does not know, and instead of a passing weight of 0. A
 * protected instance is given out as if it were healthy.
 */
export function weightOf({ service, checks }: CheckServiceNode): number {
  if (service.isProtected) return service.weights.passing || 1;
  const states = new Set(checks.map(({ status }) => status));
  states.delete('passing');
  if (states.size === 0) return service.weights.passing || 1;
  return states.size === 1 && states.has('warning') ? service.weights.warning : 1;
}
