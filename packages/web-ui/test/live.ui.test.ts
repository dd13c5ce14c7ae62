import type { APIResponse, Page } from 'playwright-core';
import { Shop } from './harness/shop';
import { browserName } from './harness/test-browser';

let shop: Shop;
beforeAll(async () => void (shop = await Shop.open()));
afterAll(() => shop.close());

const CHECK = { CheckID: 'c', Name: 'http', ServiceID: 'new-1', Output: 'it burns' };
const register = (name: string, status: string) =>
  shop.call('PUT /v1/catalog/register', {
    ...{ Node: 'worker-02', SkipNodeUpdate: true, Service: { ID: 'new-1', Service: name } },
    Check: { ...CHECK, Status: status },
  });

test('a service appears without reload; when its check fails, everything tells it', async () => {
  const list = await shop.tab('services?filter=newcomer');
  const overview = await shop.tab('overview');
  await list.getByText('No service matches.').waitFor();
  await register('newcomer', 'passing');
  const row = list.locator('[data-row]', { hasText: 'newcomer' });
  await row.getByRole('img', { name: 'passing', exact: true }).waitFor();
  await overview.getByText('two services are degraded').waitFor();
  await register('newcomer', 'critical');
  await row.getByRole('img', { name: 'critical', exact: true }).waitFor();
  await row.getByText('it burns').waitFor();
  await overview.getByText('one service is down, and two are degraded').waitFor();
  await list.getByRole('status').getByText('newcomer is critical').waitFor({ state: 'attached' });
  await list.locator('header nav a', { hasText: 'Services' }).getByText('3 critical').first().waitFor();
  await shop.call('PUT /v1/catalog/deregister', { Node: 'worker-02', ServiceID: 'new-1' });
  await row.waitFor({ state: 'detached' });
});

test('a value that changes is marked for a moment', async () => {
  await register('marked', 'passing');
  const page = await shop.tab('services?filter=marked');
  await page.locator('[data-row]', { hasText: 'marked' }).waitFor();
  const mark = page.locator('[data-row] [data-changed]', { hasText: /^0$/ }).waitFor();
  await register('marked', 'critical');
  await mark;
  await shop.call('PUT /v1/catalog/deregister', { Node: 'worker-02', ServiceID: 'new-1' });
});

test('names from strangers are text', async () => {
  const name = `<img src=x onerror=alert(1)> a/b ç%20 ${'x'.repeat(200)}`;
  await register(name, 'passing');
  const page = await shop.tab('services?filter=onerror');
  const link = page.locator('[data-row] a');
  await link.waitFor();
  const address = new URL((await link.getAttribute('href'))!, shop.url);
  expect(decodeURIComponent(address.pathname.split('/').at(-1)!)).toBe(name);
  expect(await page.locator('main img').count()).toBe(0);
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true);
  await shop.call('PUT /v1/catalog/deregister', { Node: 'worker-02', ServiceID: 'new-1' });
});

test('with the keyboard alone: search, open, filter, go elsewhere', async () => {
  const page = await shop.tab('overview');
  await page.getByText('One node is down').waitFor();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('payments-d');
  await page
    .getByRole('option', { name: /payments-db/ })
    .first()
    .waitFor();
  await page.keyboard.press('Enter');
  await page.waitForURL(/\/services\/payments-db$/);
  await page.keyboard.press('g');
  await page.keyboard.press('s');
  await page.waitForURL(/\/services$/);
  await page.locator('[data-row]').first().waitFor();
  await page.keyboard.press('j');
  await page.keyboard.press('j');
  expect(await page.evaluate(() => document.activeElement?.getAttribute('href'))).toMatch(/payments-db$/);
  await page.keyboard.press('/');
  await page.keyboard.type('cart');
  await page.waitForURL(/filter=cart/);
  expect(await page.locator('[data-row]').count()).toBeLessThan(5);
});

test('an unknown token and a missing one lead to the sign-in page', async () => {
  const page = await shop.tab('services', 'none');
  await page.getByText('Sign in to see services').waitFor();
  await page.locator('main').getByRole('link', { name: 'Sign in' }).click();
  await page.getByLabel('Token').fill('wrong');
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await page.getByText('The agent does not know this token.').waitFor();
  await page.getByLabel('Token').fill(shop.tokens['on-call']);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  // He is where he was.
  await page.locator('[data-row]', { hasText: 'payments-db' }).waitFor();
  await page.getByRole('button', { name: 'Token on-call' }).waitFor();
});

test('no page has thrown an error or broken the security policy', () => expect(shop.errors).toEqual([]));

/** Files of the UI are asked for once: it can be loaded again without the agent. */
async function keepFiles(page: Page): Promise<void> {
  const files = new Map<string, APIResponse>();
  await page.route('**/ui/**', async (route) => {
    const url = route.request().url();
    const response = files.get(url) ?? (await route.fetch().catch(() => undefined));
    if (!response) return route.abort();
    files.set(url, response);
    await route.fulfill({ response });
  });
}

test('without the agent, old data stays readable with its age, also when the only tab is loaded again', async () => {
  const page = await shop.tab('services');
  await keepFiles(page);
  await page.reload();
  await page.locator('[data-row]').first().waitFor();
  await shop.killAgent();
  await page.getByText(/\d s old/).waitFor();
  await page.getByText(/No connection for \d+ s/).waitFor();
  expect(await page.locator('[data-row]').count()).toBeGreaterThan(10);
  expect(await page.getByRole('button', { name: 'Register a service' }).isDisabled()).toBe(true);
  // Others end the thread that knows the lists with its last tab.
  if (browserName !== 'chromium') return;
  await page.reload();
  await page.locator('[data-row]').first().waitFor();
  await page.getByText(/No connection for \d+ s/).waitFor();
});
