import type { Page } from 'playwright-core';
import { Shop } from './harness/shop';

let shop: Shop;
beforeAll(async () => void (shop = await Shop.open()));
afterAll(() => shop.close());

/** Requests of a thread that tabs share cannot be held back: without one, the tab has the connection itself. */
async function tabOfItsOwn(): Promise<Page> {
  const page = await (await shop.tab('sign-in')).context().newPage();
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, 'SharedWorker'));
  return page;
}

const register = (name: string): Promise<unknown> =>
  shop.call('PUT /v1/catalog/register', { Node: 'worker-03', SkipNodeUpdate: true, Service: { Service: name } });

test('until the first rows come, lines have their shape; a tab without a shared thread is live all the same', async () => {
  const page = await tabOfItsOwn();
  const { promise: isSeen, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/v1/watch?*', (route) => isSeen.then(() => route.continue()));
  await page.goto(`${shop.url}/ui/eu-central/services`);
  await page.getByRole('progressbar', { name: 'Loading' }).locator('i').nth(3).waitFor();
  release();
  await page.locator('[data-row]', { hasText: 'payments-db' }).waitFor();
  await register('a-late-one');
  await page.locator('[data-row]', { hasText: 'a-late-one' }).waitFor();
});

test("an error is told in the server's own words, with the request, and can be tried again", async () => {
  const page = await shop.tab('sign-in');
  await page.route('**/v1/events?*', (route) => route.fulfill({ status: 500, body: 'the journal is being repaired' }));
  await page.goto(`${shop.url}/ui/eu-central/events`);
  await page.getByText('the journal is being repaired').waitFor();
  await page.getByText('GET /v1/events').waitFor();
  await page.unroute('**/v1/events?*');
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.getByText('shop/payments/limits.yaml').first().waitFor();
});

test('a token that sees a part is told so, never how much is missing', async () => {
  const rules = 'service "cart" { policy = "read" } node_prefix "" { policy = "read" }';
  const { ID } = await shop.call<{ ID: string }>('PUT /v1/acl/policy', { Name: 'cart-only', Rules: rules });
  const { SecretID } = await shop.call<{ SecretID: string }>('PUT /v1/acl/token', { Policies: [{ ID }] });
  const page = await shop.tab('services', SecretID);
  await page.locator('[data-row]', { hasText: 'cart' }).waitFor();
  await page.getByText('Your token may not see some of these.').waitFor();
  expect(await page.locator('[data-row]').count()).toBe(1);
  await page.getByRole('link', { name: 'Why?' }).click();
  await page.getByText('so the default policy decides: deny').waitFor();
  await shop.call(`PUT /v1/acl/policy/${ID}`, { Name: 'cart-only', Rules: 'key "a" { policy = "read" }' });
  await page.goto(`${shop.url}/ui/eu-central/services`);
  await page.getByText('Your token may not see services').waitFor();
});

test('the value of a key that is not created yet stays while somebody looks elsewhere', async () => {
  const page = await shop.tab('kv/shop/create');
  const editor = page.locator('[data-editor] [contenteditable]');
  await editor.click();
  await page.keyboard.type('unsaved');
  await page.getByRole('link', { name: 'Nodes' }).first().click();
  await page.getByRole('heading', { name: 'Nodes' }).waitFor();
  await page.goBack();
  await editor.getByText('unsaved').waitFor();
});
