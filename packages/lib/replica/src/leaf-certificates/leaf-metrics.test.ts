import { Metrics } from '@tribune/platform';
import { qualify, tenant } from '@tribune/tenancy';
import { leafMetrics } from './leaf-metrics';

const leavesUntil = (seconds: number, service = 'web') =>
  ({
    valid: [{ service, validBefore: new Date(seconds * 1000).toISOString() }],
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

test('the label of a service in a namespace names both', async () => {
  const metrics = new Metrics();
  leafMetrics(metrics, 'programs', leavesUntil(100, qualify(tenant('', 'team'), 'web')));
  expect(await metrics.registry.metrics()).toContain('{service="team/web"} 100');
});
