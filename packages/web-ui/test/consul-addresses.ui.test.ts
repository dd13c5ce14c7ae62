import type { Page } from 'playwright-core';
import { Shop } from './harness/shop';

let shop: Shop;
let page: Page;
beforeAll(async () => {
  shop = await Shop.open();
  page = await shop.tab('overview', 'management');
});
afterAll(() => shop.close());

/** Addresses of Consul 1.22's UI after the datacenter, the heading of the page, and what only this page or its tab shows. */
const ADDRESSES = [
  ['', /One node is down/, 'Latest changes'],
  ['/overview/server-status', /One node is down/, 'Latest changes'],
  ['/services', 'Services', 'payments-db'],
  ['/services/payments/topology', 'payments', 'Why is reviews denied?'],
  ['/services/payments/instances', 'payments', 'payments-5'],
  ['/services/payments/intentions', 'payments', 'New intention'],
  ['/services/payments/routing', 'payments', '95 %'],
  ['/routing-config/payments', 'payments', '95 %'],
  ['/services/payments/instances/worker-04/payments-1/health-checks', 'payments-1', 'worker-04'],
  ['/services/payments/worker-04/payments-1', 'payments-1', 'worker-04'],
  ['/nodes', 'Nodes', 'worker-17'],
  ['/nodes/worker-05/round-trip-time', 'worker-05', 'Half of the other nodes answer within'],
  ['/nodes/worker-04/lock-sessions', 'worker-04', 'shop/payments/leader'],
  ['/kv', 'Key/value', 'infra/'],
  ['/kv/shop/payments/', 'payments', 'providers.json'],
  ['/kv/shop/payments/limits.yaml/edit', 'limits.yaml', 'per_order'],
  ['/intentions', 'Intentions', 'The most specific intention wins.'],
  ['/peers', 'Peers', 'No peers yet'],
  ['/acls/tokens', 'Access', 'release-pipeline'],
  ['/acls/policies', 'Access', 'read-only'],
] as const;

test.each(ADDRESSES)("Consul's address /ui/<datacenter>%s opens its page", async (path, heading, text) => {
  await page.goto(`${shop.url}/ui/eu-central${path}`);
  await page.locator('main h1', { hasText: heading }).waitFor();
  await page.locator('main').getByText(text).first().waitFor();
});

test.each([
  ['/services/payments/tags', 'Details'],
  ['/acls/roles', 'Roles'],
  ['/acls/auth-methods', 'Auth methods'],
])("Consul's address /ui/<datacenter>%s opens the section %s", async (path, section) => {
  await page.goto(`${shop.url}/ui/eu-central${path}`);
  await page.locator('main a[aria-current]', { hasText: section }).waitFor();
});

test('no page has thrown an error', () => expect(shop.errors).toEqual([]));
