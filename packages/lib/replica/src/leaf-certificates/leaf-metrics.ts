import type { Metrics } from '@tribune/platform';
import { displayName } from '@tribune/tenancy';
import type { LeafCertificates } from './leaf-certificates';

/** Who gets the certificates: proxies by xDS, or programs over HTTP. */
type Receivers = 'proxies' | 'programs';

/** Both can be served by one process. */
const observed = new WeakMap<Metrics, Map<Receivers, LeafCertificates>>();

/** When the certificates of services expire, and how their renewals went. */
export function leafMetrics(metrics: Metrics, receivers: Receivers, leaves: LeafCertificates): void {
  const byReceivers = (observed.get(metrics) ?? new Map<Receivers, LeafCertificates>()).set(receivers, leaves);
  observed.set(metrics, byReceivers);
  const all = (): readonly LeafCertificates[] => [...byReceivers.values()];
  metrics.computed(
    'tribune_launcher_leaf_expiry_timestamp_seconds',
    'When the certificates of services expire',
    () =>
      all()
        .flatMap(({ valid }) => valid)
        .map(({ service, validBefore }) => [{ service: displayName(service) }, Date.parse(validBefore) / 1000] as const)
        // Of several of one service, the first to expire is set last.
        .sort(([, a], [, b]) => b - a),
    ['service'],
  );
  metrics.totals(
    'tribune_launcher_leaf_renewals_total',
    'Certificates of services that were asked for',
    () =>
      all().flatMap(({ renewals }) =>
        Object.entries(renewals).map(([outcome, count]) => [{ outcome }, count] as const),
      ),
    ['outcome'],
  );
}
