import { toRead, may } from '@tribune/acl';
import { NAMESPACE_METRICS } from '@tribune/model';
import type { Call } from './call';

/** The metrics of single namespaces name all tenants, so they need `operator:read`. Undefined shows all metrics. */
export async function shownMetrics({ hasTenants, caller }: Call): Promise<((name: string) => boolean) | undefined> {
  if (!hasTenants || may((await caller.grant()).authorizer, toRead.operator())) return undefined;
  return (name) => !name.startsWith(NAMESPACE_METRICS);
}
