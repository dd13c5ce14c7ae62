import { NAMESPACE_METRICS } from '@tribune/model';
import type { Metrics } from '@tribune/platform';
import {
  hasTenants,
  namespaceOf,
  namespacesIn,
  partitionNames,
  RESOURCES,
  usageIn,
  type Amounts,
  type View,
} from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';

/** The metrics show at most this many namespaces, those with a quota first. */
const NAMESPACES_MAX = 1_000;
const LABELS = ['partition', 'namespace', 'resource'] as const;

/** The usage and the quota of each namespace. They are read when somebody asks. */
export function namespaceMetrics(metrics: Metrics, view: View, areWanted: () => boolean): void {
  const quotaOf = (tenant: Tenant) => namespaceOf(view.tables, tenant)?.Quota;
  const shown = (): readonly Tenant[] => {
    const { tables } = view;
    if (!hasTenants(tables) || !areWanted()) return [];
    const all = partitionNames(tables).flatMap((partition) => namespacesIn(tables, partition));
    return [...all.filter(quotaOf), ...all.filter((one) => !quotaOf(one))].slice(0, NAMESPACES_MAX);
  };
  const series = (amountsOf: (tenant: Tenant) => Partial<Amounts> | undefined) => () =>
    shown().flatMap((tenant) => {
      const amounts = amountsOf(tenant) ?? {};
      return RESOURCES.flatMap((one) =>
        amounts[one] === undefined ? [] : [[{ ...tenant, resource: one.toLowerCase() }, amounts[one]] as const],
      );
    });
  const usage = series((tenant) => usageIn(view, tenant));
  metrics.computed(`${NAMESPACE_METRICS}usage`, 'Keys, bytes, instances and sessions of a namespace', usage, LABELS);
  metrics.computed(`${NAMESPACE_METRICS}quota`, 'The limits that a namespace has for them', series(quotaOf), LABELS);
}
