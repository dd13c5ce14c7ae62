import { NAMESPACE_METRICS } from '@tribune/model';
import type { Call } from './call';

/** The metrics of single namespaces name all tenants, so they need `operator:read`. Undefined shows all metrics. */
export async function shownMetrics({ hasTenants, caller }: Call): Promise<((name: string) => boolean) | undefined> {
  if (!hasTenants || (await caller.grant()).authorizer.allows('operator', 'read')) return undefined;
  return (name) => !name.startsWith(NAMESPACE_METRICS);
}
