import type { Page } from 'playwright-core';
import { Shop } from './harness/shop';

let shop: Shop;
beforeAll(async () => void (shop = await Shop.open()));
afterAll(() => shop.close());

/** More would be no way to work. */
const TABS_MAX = 40;

async function tabTo(page: Page, name: string): Promise<void> {
  for (let at = 0; at < TABS_MAX; at++) {
    await page.keyboard.press('Tab');
    if (await page.evaluate((text) => document.activeElement?.textContent?.trim().startsWith(text), name)) return;
  }
  throw new Error(`${name} is not reached with ${TABS_MAX} times Tab`);
}

test('from the search to a drained instance with the keyboard alone', async () => {
  const page = await shop.tab('overview');
  await page.getByText('One node is down').waitFor();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('payments');
  await page
    .getByRole('option', { name: /payments/ })
    .first()
    .waitFor();
  await page.keyboard.press('Enter');
  await page.waitForURL(/\/services\/payments$/);
  // The overview stays until the next page has loaded, and has a link with the same name.
  await page.getByText('One node is down').waitFor({ state: 'detached' });
  await page.getByRole('link', { name: /^Instances/ }).waitFor();
  await tabTo(page, 'Instances');
  await page.keyboard.press('Enter');
  await page.locator('[data-row]', { hasText: 'payments-1' }).waitFor();
  // Behind the two that are critical.
  for (let row = 0; row < 3; row++) await page.keyboard.press('j');
  await page.keyboard.press('Enter');
  await page.waitForURL(/\/instances\/worker-04\/payments-1$/);
  await page.getByRole('button', { name: 'Drain', exact: true }).waitFor();
  await tabTo(page, 'Drain');
  await page.keyboard.press('Enter');
  await page.getByText('Drain payments-1 on worker-04?').waitFor();
  await page.keyboard.type('new kernel');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Return to service' }).waitFor();
  await page.getByText('new kernel').first().waitFor();
  type Rows = readonly { readonly Service: { readonly ID: string } }[];
  const used = await shop.call<Rows>('GET /v1/health/service/payments?passing');
  expect(used.map(({ Service }) => Service.ID)).not.toContain('payments-1');
  expect(shop.errors).toEqual([]);
});

test('the search opens again before the browser has reported that it was closed', async () => {
  const page = await shop.tab('overview');
  await page.getByText('One node is down').waitFor();
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: 'Search' }).evaluate(async (dialog: HTMLDialogElement) => {
    const closed = new Promise((resolve) => dialog.addEventListener('close', resolve));
    dialog.requestClose();
    await Promise.resolve();
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'k', ctrlKey: true, bubbles: true }));
    await closed;
  });
  expect(await page.getByRole('combobox', { name: 'Search' }).isVisible()).toBe(true);
});

test('a click anywhere in the box of an editor begins to type there', async () => {
  const page = await shop.tab('access/policies/create', 'management');
  const editor = page.locator('[data-editor]');
  await editor.locator('[contenteditable]').waitFor();
  await editor.click();
  await page.keyboard.type('gn');
  await editor.getByText('gn').waitFor();
  expect(page.url()).toMatch(/policies\/create$/);
});
