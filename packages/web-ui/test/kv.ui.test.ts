import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { editorOf, typeValue } from './harness/key-pages';
import { Shop } from './harness/shop';

let shop: Shop;
beforeAll(async () => void (shop = await Shop.open()));
afterAll(() => shop.close());

interface Entry {
  readonly Key: string;
  readonly Value: string | null;
  readonly ModifyIndex: number;
}

const put = (key: string, value: string, query = ''): Promise<boolean> => shop.call(`PUT /v1/kv/${key}${query}`, value);
const valueOf = async (key: string): Promise<string> => {
  const [entry] = await shop.call<readonly [Entry]>(`GET /v1/kv/${key}`);
  return Buffer.from(entry.Value ?? '', 'base64').toString();
};
const keysIn = (folder: string): Promise<readonly string[]> => shop.call(`GET /v1/kv/${folder}?keys`);

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const told = (page: Page, text: string | RegExp) => page.getByRole('status').getByText(text).waitFor();

/** From the menu of the page. */
async function choose(page: Page, name: string): Promise<void> {
  await button(page, 'More').click();
  await page.locator('[popover]:popover-open').getByText(name).click();
}

test('a value is edited and saved with its reason, which the history shows', async () => {
  const page = await shop.tab('kv/shop/color/edit');
  await typeValue(page, 'green');
  await page.getByLabel('Reason, for the history').fill('Spring');
  await page.keyboard.press('Control+s');
  await told(page, 'Saved shop/color');
  expect(await valueOf('shop/color')).toBe('green');
  await page.locator('aside').getByText('Spring').waitFor();
  await button(page, 'Compare').click();
  await page.getByText('What the latest change did').waitFor();
  await page.locator('mark', { hasText: 'green' }).waitFor();
});

test('nobody overwrites what he has not seen', async () => {
  const key = 'shop/payments/limits.yaml';
  const [mine, theirs] = [await shop.tab(`kv/${key}/edit`), await shop.tab(`kv/${key}/edit`, 'release-pipeline')];
  await typeValue(mine, 'retries: 7\n');
  await typeValue(theirs, 'retries: 9\n');
  await button(theirs, 'Save').click();
  await told(theirs, /Saved/);
  await mine.getByText(/Changed by release-pipeline .* ago/).waitFor();
  await mine.keyboard.press('Control+s');
  expect(await button(mine, 'Save').isDisabled()).toBe(true);
  expect(await valueOf(key)).toBe('retries: 9\n');
  await mine.getByRole('alert').getByRole('button', { name: 'Compare' }).click();
  await mine.locator('mark', { hasText: '9' }).waitFor();
  await button(mine, 'Keep mine').click();
  await button(mine, 'Save').click();
  await told(mine, /Saved/);
  expect(await valueOf(key)).toBe('retries: 7\n');
});

test('flags above 2^53, bytes that are no text and line ends stay as they are', async () => {
  const flags = '18446744073709551615';
  await shop.call(`PUT /v1/kv/shop/bytes?flags=${flags}`, '\0\u0001');
  await shop.call(`PUT /v1/kv/shop/lines?flags=${flags}`, 'a\r\nb\r\n');
  const page = await shop.tab('kv/shop/bytes/edit');
  await page.getByText(`Flags ${flags}`).waitFor();
  await page.getByText('00 01').waitFor();
  await typeValue(page, '00 ff 0');
  await page.getByText('Not hexadecimal').waitFor();
  await page.keyboard.type('a');
  await button(page, 'Save').click();
  await told(page, /Saved/);
  await page.goto(`${shop.url}/ui/eu-central/kv/shop/lines/edit`);
  await editorOf(page).click();
  await page.keyboard.press('Control+End');
  await page.keyboard.type('c');
  await button(page, 'Save').click();
  await told(page, /Saved/);
  const headers = { 'X-Consul-Token': shop.tokens.management };
  const response = await fetch(`${shop.url}/v1/kv/shop/?recurse`, { headers });
  const text = (await response.text()).replace(/\s+/g, '');
  expect(text).toContain(`"Key":"shop/bytes","Flags":${flags},"Value":"AP8K"`);
  expect(text).toContain(`"Key":"shop/lines","Flags":${flags},"Value":"${btoa('a\r\nb\r\nc')}"`);
});

test('who watches a key is told, also before it changes', async () => {
  const url = `${shop.url}/v1/kv/shop/color`;
  const headers = { 'X-Consul-Token': shop.tokens['release-pipeline'] };
  const index = (await fetch(url, { headers })).headers.get('x-consul-index');
  const stop = new AbortController();
  void fetch(`${url}?index=${index}&wait=5m`, { headers, signal: stop.signal }).catch(() => undefined);
  // Those who look at it in the web UI do not count.
  const page = await shop.tab('kv/shop/color/edit?view=compare');
  await page.getByText('1 watcher', { exact: true }).waitFor();
  await button(page, 'Undo this change').click();
  await page.getByRole('dialog').getByText('1 client: release-pipeline').waitFor();
  stop.abort();
  await page.getByText('0 watchers', { exact: true }).waitFor();
});

test('a key is created, renamed, copied, deleted and brought back', async () => {
  const page = await shop.tab('kv/shop/create');
  await page.getByLabel('Key: slashes separate prefixes').fill('shop/new/a b ç?#&');
  await typeValue(page, '{"a": 1}');
  await button(page, 'Create').click();
  await page.waitForURL(/edit$/);
  await choose(page, 'Rename…');
  await page.getByLabel('New name').fill('shop/new/renamed');
  await button(page, 'Rename').click();
  await page.waitForURL(/renamed\/edit$/);
  await choose(page, 'Copy to another key…');
  await page.getByLabel('New key').fill('shop/color');
  await button(page, 'Copy').click();
  await page.getByText('There is already a key shop/color').waitFor();
  await page.getByLabel('New key').fill('shop/new/copy');
  await button(page, 'Copy').click();
  await page.waitForURL(/copy\/edit$/);
  expect(await keysIn('shop/new/')).toEqual(['shop/new/copy', 'shop/new/renamed']);
  await choose(page, 'Delete…');
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await page.getByText(/Deleted by on-call/).waitFor();
  await button(page, 'Restore').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Restore' }).click();
  await told(page, /Restored/);
  expect(await valueOf('shop/new/copy')).toBe('{"a": 1}');
});

test('an old version is restored as a new one', async () => {
  await put('shop/season', 'winter', '?message=cold');
  await put('shop/season', 'summer');
  const page = await shop.tab('kv/shop/season/edit');
  await page.locator('aside a', { hasText: 'cold' }).click();
  await page.getByText('What has changed since revision').waitFor();
  await page.locator('mark', { hasText: 'summer' }).waitFor();
  await button(page, 'Restore this version').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Restore' }).click();
  await told(page, /Restored/);
  expect(await valueOf('shop/season')).toBe('winter');
  await page.locator('aside li a').nth(2).waitFor();
});

test('a folder: deleted, undone, and restored to a moment with a preview', async () => {
  await put('shop/stock/a', '1');
  await put('shop/stock/b', '1');
  const [{ ModifyIndex }] = await shop.call<readonly [Entry]>('GET /v1/kv/shop/stock/b');
  await put('shop/stock/b', '2');
  const page = await shop.tab('kv/shop/stock/');
  await choose(page, 'Delete…');
  await page.getByRole('dialog').getByText('2 keys').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await page.getByText('There are no keys with this prefix').waitFor();
  await page.locator('aside li', { hasText: '2 keys' }).getByRole('button', { name: 'Undo' }).click();
  await page.getByRole('dialog').getByText('Restored').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Undo' }).click();
  await page.locator('[data-row]').nth(1).waitFor();
  await choose(page, 'Restore to a point in time…');
  await page.getByLabel('How long ago, a time, or a revision').fill(String(ModifyIndex));
  await page.getByRole('list', { name: 'What will happen' }).getByText('shop/stock/b').waitFor();
  await button(page, 'Restore 1 key').click();
  await told(page, 'Restored 1 key');
  expect([await valueOf('shop/stock/a'), await valueOf('shop/stock/b')]).toEqual(['1', '1']);
  // A day ago there was no such folder.
  await choose(page, 'Restore to a point in time…');
  await button(page, '1 day ago').click();
  await button(page, 'Delete 2 keys').waitFor();
});

test('keys are exported and imported, with a preview', async () => {
  await put('shop/moved/a', '1', '?flags=9007199254740993');
  await put('shop/moved/b', '2');
  const page = await shop.tab('kv/shop/moved/');
  await button(page, 'More').click();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.locator('[popover]:popover-open').getByText('Export').click(),
  ]);
  const text = await readFile(await file.path(), 'utf8');
  expect(text).toContain('"flags": 9007199254740993');
  await put('shop/moved/b', 'other');
  await choose(page, 'Import…');
  const content = { name: 'keys.json', mimeType: 'application/json', buffer: Buffer.from(text) };
  await page.locator('input[type=file]').setInputFiles(content);
  await page.getByText('Unchanged: 1 key of the file.').waitFor();
  await button(page, 'Import 1 key').click();
  await told(page, 'Imported 1 key');
  expect(await valueOf('shop/moved/b')).toBe('2');
});

test('a refused folder names the rule, and looks the same whether there is something in it or not', async () => {
  const texts: string[] = [];
  for (const folder of ['secrets/payments/', 'secrets/nothing/']) {
    const page = await shop.tab(`kv/${folder}`);
    await page.getByText(`Your token may not read ${folder}`).waitFor();
    await page.getByText('key_prefix "secrets/" { policy = "deny" }').waitFor();
    texts.push((await page.locator('main section').innerText()).replaceAll(folder, ''));
  }
  expect(new Set(texts).size).toBe(1);
  const key = await shop.tab('kv/secrets/payments/api-key/edit');
  await key.getByText('Your token may not read secrets/payments/api-key').waitFor();
});

test('a search finds keys by name and value', async () => {
  const page = await shop.tab('kv/');
  await page.getByLabel('Search keys and values').fill('card-network');
  await page.getByRole('link', { name: /providers.json/ }).click();
  await page.waitForURL(/providers.json\/edit$/);
});

test('keys that a session holds are marked, until it ends', async () => {
  const page = await shop.tab('kv/shop/payments/', 'management');
  const inTree = page.getByRole('navigation', { name: 'Keys' }).getByRole('link', { name: /^leader/ });
  const inList = page.locator('[data-row]', { hasText: 'leader' });
  await inTree.getByText('locked').waitFor();
  await inList.getByText('locked', { exact: true }).waitFor();
  const [{ Session }] = await shop.call<readonly [{ Session: string }]>('GET /v1/kv/shop/payments/leader');
  await shop.call(`PUT /v1/session/destroy/${Session}`);
  for (const one of [inTree, inList]) await one.getByText('locked', { exact: true }).waitFor({ state: 'detached' });
});

test('no page has thrown an error or broken the security policy', () => expect(shop.errors).toEqual([]));
