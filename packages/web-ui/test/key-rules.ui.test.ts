import type { Page } from 'playwright-core';
import { Shop } from './harness/shop';

let shop: Shop;
beforeAll(async () => void (shop = await Shop.open()));
afterAll(() => shop.close());

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const confirm = (page: Page, name: string) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
const told = (page: Page, text: string | RegExp) => page.getByRole('status').getByText(text).waitFor();
const valueOf = (key: string): Promise<unknown> => shop.call(`GET /v1/kv/${key}?raw`);

/** Replaces what the editor has. */
async function write(page: Page, value: object): Promise<void> {
  await page.locator('.cm-content').click();
  await page.keyboard.press('Control+a');
  await page.keyboard.type(JSON.stringify(value));
}

async function choose(page: Page, name: string): Promise<void> {
  await button(page, 'More').click();
  await page.locator('[popover]:popover-open').getByText(name).click();
}

test('a folder gets a schema; a value that breaks it is refused with the place and the reason', async () => {
  await shop.call('PUT /v1/kv/shop/pools/db', { pool: 5 });
  const page = await shop.tab('kv/shop/pools/', 'management');
  await choose(page, 'Rules…');
  await page.getByText('No rule applies to these keys.').waitFor();
  await button(page, 'New rule').click();
  await page.getByRole('dialog').getByLabel('Name').fill('pools');
  await confirm(page, 'Next');
  await page.locator('.cm-content').getByText('shop/pools/').waitFor();
  const Schema = { properties: { pool: { type: 'integer' } } };
  await write(page, { Kind: 'key-rules', Name: 'pools', Keys: 'shop/pools/', Schema });
  await button(page, 'Save').click();
  await page.locator('[data-row]', { hasText: 'pools' }).getByText('schema').waitFor();
  const writer = await shop.tab('kv/shop/pools/db/edit', 'release-pipeline');
  await writer.getByText('Values must match the schema of the rule pools.').click();
  await writer.getByText('"type": "integer"').waitFor();
  await write(writer, { pool: 'many' });
  await button(writer, 'Save').click();
  await writer
    .getByRole('alert')
    .getByText(/Not saved: .*\/pool must be integer/)
    .waitFor();
  expect(await valueOf('shop/pools/db')).toEqual({ pool: 5 });
});

test('a key is created and deleted only when a second token approves', async () => {
  await shop.call('PUT /v1/config', { Kind: 'key-rules', Name: 'prices', Keys: 'shop/prices/', NeedsApproval: true });
  const author = await shop.tab('kv/shop/prices/create?key=shop/prices/tax', 'release-pipeline');
  await author.getByText('A second token has to approve changes.').waitFor();
  await write(author, { rate: 19 });
  await button(author, 'Propose').click();
  await author.getByText(/wants to create the key/).waitFor();
  const second = await shop.tab('kv/shop/prices/', 'management');
  await second.getByText(/release-pipeline wants to create the key/).waitFor();
  await button(second, 'Compare').click();
  await second.getByText('rate').first().waitFor();
  await button(second, 'Approve').click();
  await confirm(second, 'Approve');
  await told(second, 'Approved');
  expect(await valueOf('shop/prices/tax')).toEqual({ rate: 19 });
  await author.goto(`${shop.url}/ui/eu-central/kv/shop/prices/tax/edit`);
  await author.getByText('A second token has to approve changes.').waitFor();
  await choose(author, 'Delete…');
  await confirm(author, 'Propose');
  await second.getByText(/release-pipeline wants to delete the key/).waitFor();
  expect(await valueOf('shop/prices/tax')).toEqual({ rate: 19 });
});

test('a value that only some clients have is shown, and given to all', async () => {
  await shop.call('PUT /v1/kv/shop/batch', { size: 1 });
  await shop.call('PUT /v1/key-change/propose/shop/batch?first=ring%3Dcanary', { size: 2 }, 'release-pipeline');
  const page = await shop.tab('kv/shop/batch/edit', 'management');
  await page.getByText(/Only clients with ring=canary have a new value from release-pipeline/).waitFor();
  expect(await valueOf('shop/batch')).toEqual({ size: 1 });
  await page.getByText('canary started for ring=canary').waitFor();
  await page.getByRole('status').getByRole('button', { name: 'Compare' }).click();
  await page.getByText('No node matches.').waitFor();
  await button(page, 'Release to all').click();
  await confirm(page, 'Release to all');
  await told(page, 'Released to all clients');
  expect(await valueOf('shop/batch')).toEqual({ size: 2 });
});

test('proposals are counted in the sidebar, and approved together in the inbox', async () => {
  await shop.call('PUT /v1/config', { Kind: 'key-rules', Name: 'fees', Keys: 'shop/fees/', NeedsApproval: true });
  const propose = (name, value) =>
    shop.call(`PUT /v1/key-change/propose/shop/fees/${name}`, { value }, 'release-pipeline');
  for (const name of ['a', 'b', 'c', 'd']) await propose(name, `fee of ${name}`);
  const page = await shop.tab('kv/shop/fees/a/edit', 'management');
  await page.getByText('This key is proposed').waitFor();
  const waiting = (await shop.call('GET /v1/key-changes')).filter(({ State }) => State === 'waiting').length;
  await page
    .getByRole('link', { name: new RegExp(`^Approvals ?${waiting} waiting`) })
    .first()
    .waitFor();
  await page.goto(`${shop.url}/ui/eu-central/kv/shop/fees/`);
  await page.getByRole('link', { name: 'Review them' }).click();
  await page.getByText('fee of d').waitFor();
  await button(page, 'Select all 4').click();
  // A proposal that replaces a selected one is not selected.
  await shop.call('PUT /v1/key-change/withdraw/shop/fees/d');
  await propose('d', 'another fee');
  await page.getByText('another fee').waitFor();
  await button(page, 'Approve selected').click();
  await page.getByRole('dialog').getByText('fee of c').waitFor();
  await confirm(page, 'Approve');
  await told(page, 'Approved');
  expect(await shop.call('GET /v1/kv/shop/fees/?keys')).toEqual(['shop/fees/a', 'shop/fees/b', 'shop/fees/c']);
});

test('no page has thrown an error or broken the security policy', () => expect(shop.errors).toEqual([]));
