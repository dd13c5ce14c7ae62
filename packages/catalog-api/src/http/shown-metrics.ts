import { toRead, may } from '@tribune/acl';
import { COST_METRICS } from '@tribune/client-limits';
import { NAMESPACE_METRICS } from '@tribune/model';
import type { Call } from './call';

const OF_CLIENTS: readonly string[] = Object.values(COST_METRICS);

/** The metrics of single namespaces and clients are about all tenants, so they need `operator:read`. Undefined shows all metrics. */
export async function shownMetrics({ hasTenants, caller }: Call): Promise<((name: string) => boolean) | undefined> {
  if (!hasTenants || may((await caller.grant()).authorizer, toRead.operator())) return undefined;
  return (name) => !name.startsWith(NAMESPACE_METRICS) && !OF_CLIENTS.includes(name);
}
