import type { Page } from 'playwright-core';
import { Shop } from './harness/shop';

let shop: Shop;
beforeAll(async () => void (shop = await Shop.open()));
afterAll(() => shop.close());

const row = (page: Page, text: string) => page.locator('[data-row]', { hasText: text });
const confirm = (page: Page, verb: string) =>
  page.locator('dialog').getByRole('button', { name: verb, exact: true }).click();
/** The instances of a service that clients get, on some nodes. */
async function inUse(service: string, nodes: readonly string[]): Promise<number> {
  type Rows = readonly { readonly Node: { readonly Node: string } }[];
  const rows = await shop.call<Rows>(`GET /v1/health/service/${service}?passing`);
  return rows.filter(({ Node }) => nodes.includes(Node.Node)).length;
}

test('several nodes are drained together and used again', async () => {
  const page = await shop.tab('nodes', 'management');
  const names = ['worker-04', 'worker-09'];
  expect(await inUse('payments', names)).toBe(2);
  for (const name of names) await page.getByLabel(`Select ${name}`).check();
  await page.getByText('2 nodes selected').waitFor();
  await page.getByRole('button', { name: 'Drain', exact: true }).click();
  await page.getByLabel('Reason').fill('new disks');
  await confirm(page, 'Drain');
  for (const name of names) await row(page, name).getByText('new disks').waitFor();
  expect(await inUse('payments', names)).toBe(0);
  await page.getByRole('button', { name: 'Maintenance' }).first().click();
  await row(page, 'worker-09').waitFor();
  expect(await page.locator('[data-row]').count()).toBe(2);
  await page.getByLabel('Select all').check();
  await page.getByRole('button', { name: 'Return to service' }).click();
  await confirm(page, 'Return to service');
  await page.getByText('No node matches.').waitFor();
  expect(await inUse('payments', names)).toBe(2);
});

test('a failed node tells how that came to be known, and is removed for good', async () => {
  const page = await shop.tab('nodes/worker-17', 'management');
  await page.getByText('How the failure was detected').waitFor();
  await page.getByText('Node answers: no answer to 3 pings · passing for').waitFor();
  await row(page, 'payments-db-2').getByText('2 of 2 passing').waitFor();
  await page.getByRole('button', { name: 'Deregister' }).click();
  await confirm(page, 'Remove');
  await page.waitForURL(/\/nodes$/);
  await row(page, 'worker-17').waitFor({ state: 'detached' });
});

test('a lock session names its keys, and ending it frees them', async () => {
  const page = await shop.tab('nodes/worker-04/lock-sessions');
  const key = row(page, 'payments-1').getByRole('link', { name: 'shop/payments/leader' });
  expect(await key.getAttribute('href')).toMatch(/\/kv\/shop\/payments\/leader\/edit$/);
  await page.getByRole('button', { name: 'End payments-1' }).click();
  await confirm(page, 'End session');
  await page.getByText('No lock sessions').waitFor();
  const [entry] = await shop.call<readonly { Session?: string }[]>('GET /v1/kv/shop/payments/leader');
  expect(entry?.Session).toBeUndefined();
});

test("Consul's addresses open the sections of a node", async () => {
  const page = await shop.tab('nodes/worker-05/rtt');
  await page.getByText('Half of the other nodes answer within').waitFor();
  for (const [section, text] of [
    ['metadata', 'consul-version'],
    ['service-instances', 'What runs here'],
    ['health-checks', 'Node answers'],
  ]) {
    await page.goto(`${shop.url}/ui/eu-central/nodes/worker-05/${section}`);
    await page.getByText(text!).waitFor();
  }
});

test('what the token may not do is off and says why; what it may not see is not there', async () => {
  const page = await shop.tab('nodes/worker-05', 'visitor');
  const drain = page.getByRole('button', { name: 'Drain' });
  await page.locator('button[title="Needs node:write for worker-05"]').first().waitFor();
  expect(await drain.isDisabled()).toBe(true);
  const nobody = await shop.tab('nodes', 'none');
  await nobody.getByText('Your token cannot see any nodes').waitFor();
  await nobody.goto(`${shop.url}/ui/eu-central/nodes/worker-05`);
  await nobody.getByText('node:read').first().waitFor();
});

test('a service is registered, put into maintenance with others, and removed', async () => {
  const page = await shop.tab('services?filter=queue', 'management');
  await page.getByRole('button', { name: 'Register a service' }).click();
  await page.getByLabel('Name').fill('queue-viewer');
  await page.getByLabel('Port').fill('80x');
  await page.getByText('A whole number up to 65535').waitFor();
  await page.getByLabel('Port').fill('8080');
  await confirm(page, 'Register');
  await row(page, 'queue-viewer').waitFor();
  await page.getByLabel('Select all').check();
  await page.getByRole('region', { name: 'Selected services' }).getByRole('button', { name: 'Maintenance' }).click();
  await page.getByLabel('Reason').fill('moving house');
  await confirm(page, 'Start maintenance');
  await page.getByText('moving house').nth(1).waitFor();
  expect(await shop.call('GET /v1/health/service/queue?passing')).toEqual([]);
  await row(page, 'queue-viewer').getByRole('link').focus();
  await page.keyboard.press('x');
  await page.getByText('1 service selected').waitFor();
  await page.getByRole('button', { name: 'Remove' }).click();
  await confirm(page, 'Remove');
  await row(page, 'queue-viewer').waitFor({ state: 'detached' });
  expect(shop.errors).toEqual([]);
});
