import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Shop } from './harness/shop';

/** In the place of Prometheus: requests of two callers, and of the service itself. */
function startMetrics(): Server {
  const place = { namespace: 'default', datacenter: 'eu-central' };
  const row = (side: string, service: string, value: string): object => ({
    metric: Object.fromEntries(
      Object.entries({ service, ...place }).map(([name, text]) => [`consul_${side}_${name}`, text]),
    ),
    value: [0, value],
  });
  return createServer(({ url }, answer) => {
    const query = new URL(url!, 'http://metrics').searchParams.get('query') ?? '';
    const isRate = query.startsWith('sum') && query.includes('_completed{');
    const isFromCallers = query.includes('consul_destination_service="payments"');
    const ofCallers = [row('source', 'checkout', '212.4'), row('source', 'reviews', '0')];
    const own = [{ metric: {}, value: [0, '250'] }];
    const limited = query.includes('(envoy_http_local_rate_limit_rate_limited{')
      ? [{ metric: { consul_source_service: 'tax' }, value: [0, '1204.2'] }]
      : [];
    const result = !isRate ? limited : isFromCallers ? ofCallers : query.includes('public_listener') ? own : [];
    answer.setHeader('Content-Type', 'application/json').end(JSON.stringify({ status: 'success', data: { result } }));
  });
}

let shop: Shop;
const metrics = startMetrics();
beforeAll(async () => {
  await once(metrics.listen(0, '127.0.0.1'), 'listening');
  const { port } = metrics.address() as AddressInfo;
  shop = await Shop.open(
    `ui_config { metrics_provider = "prometheus" metrics_proxy { base_url = "http://127.0.0.1:${port}" } }`,
  );
});
afterAll(async () => {
  await shop.close();
  metrics.close();
});

test('the topology tells how many requests there are', async () => {
  const page = await shop.tab('services/payments');
  await page
    .getByRole('link', { name: /checkout/ })
    .getByText('212/s')
    .waitFor();
  await page.getByText('250/s').waitFor();
  // A call that is denied stays marked as such.
  await page
    .getByRole('link', { name: /reviews/ })
    .first()
    .getByText('denied')
    .waitFor();
  await page.getByRole('link', { name: /checkout/ }).click();
  await page.getByText('requests/s').waitFor();
  expect(shop.errors).toEqual([]);
});

test('the limit of a service tells how many requests its dry run has counted', async () => {
  const RateLimits = { InstanceLevel: { RequestsPerSecond: 100, DryRun: true } };
  await shop.call('PUT /v1/config', { Kind: 'service-defaults', Name: 'tax', Protocol: 'http', RateLimits });
  const page = await shop.tab('limits');
  const row = page.locator('[data-row]', { hasText: 'tax' });
  for (const text of ['100 requests', 'dry run', '1,204 in the last hour']) await row.getByText(text).waitFor();
  await row.getByRole('link').click();
  await page.getByText('It is a dry run: nothing is rejected.').waitFor();
});
