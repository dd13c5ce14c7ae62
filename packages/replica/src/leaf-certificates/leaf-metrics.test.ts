import { Metrics } from '@tribune/platform';
import { leafMetrics } from './leaf-metrics';

const leavesUntil = (seconds: number) =>
  ({
    valid: [{ service: 'web', validBefore: new Date(seconds * 1000).toISOString() }],
    renewals: { succeeded: 2, failed: 0 },
  }) as never;

test('certificates of proxies and of programs count together, and the first to expire tells the time', async () => {
  const metrics = new Metrics();
  leafMetrics(metrics, 'programs', leavesUntil(100));
  leafMetrics(metrics, 'proxies', leavesUntil(200));
  const text = await metrics.registry.metrics();
  expect(text).toContain('tribune_launcher_leaf_expiry_timestamp_seconds{service="web"} 100');
  expect(text).toContain('tribune_launcher_leaf_renewals_total{outcome="succeeded"} 4');
});
