// What a tab shows belongs to one token, one tenant and one history.
import type { Page } from 'playwright-core';
import { Shop } from './harness/shop';

const NAMESPACES = ['one', 'two', 'three', 'four'];

let shop: Shop;
beforeAll(async () => {
  shop = await Shop.open('', 'none');
  await shop.call('PUT /v1/operator/tenancy', { Enabled: true });
  for (const Name of NAMESPACES) await shop.call('PUT /v1/namespace', { Name });
  await register('default', 'secret-billing');
  const Rules =
    'key_prefix "" { policy = "write" } service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }';
  await shop.call('PUT /v1/acl/policy', { Name: 'team', Rules });
});
afterAll(() => shop.close());
afterEach(() => expect(shop.errors).toEqual([]));

const register = (namespace: string, Service: string, ID = Service) =>
  shop.call(`PUT /v1/catalog/register?ns=${namespace}`, { Node: 'n', Address: '10.0.0.1', Service: { Service, ID } });
const teamToken = () => shop.call<any>('PUT /v1/acl/token', { Description: 'team', Policies: [{ Name: 'team' }] });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const row = (page: Page, text: string) => page.locator('[data-row]', { hasText: text });
const editor = (page: Page) => page.locator('[data-editor] [contenteditable]');
const signInLink = (page: Page) => page.getByRole('banner').getByRole('link', { name: 'Sign in' });

async function tabBeside(page: Page, path: string): Promise<Page> {
  const other = await page.context().newPage();
  await other.goto(`${shop.url}/ui/${path}`);
  return other;
}

async function signIn(page: Page, secret: string, isRemembered = false): Promise<void> {
  await page.getByLabel('Token', { exact: true }).fill(secret);
  await page.getByLabel('Remember me').setChecked(isRemembered);
  await button(page, 'Sign in').click();
}

/** The form for a new key has come back without what was typed. */
async function expectNoDraft(page: Page): Promise<void> {
  await editor(page).waitFor();
  expect(await editor(page).innerText()).not.toContain('hunter2');
}

test('a deleted token leaves no rows, search results or drafts in any tab, also after a reload', async () => {
  const { SecretID, AccessorID } = await teamToken();
  const list = await shop.tab('services', SecretID);
  await row(list, 'secret-billing').waitFor();
  await list.keyboard.press('Control+k');
  await list.keyboard.type('secret');
  await list
    .getByRole('option', { name: /secret-billing/ })
    .first()
    .waitFor();
  const form = await tabBeside(list, 'eu-central/kv/create');
  await editor(form).fill('hunter2');
  await shop.call(`DELETE /v1/acl/token/${AccessorID}`);
  const showsNothing = async (page: Page) => {
    await page.getByText('Your token has expired or was deleted.').waitFor();
    expect(await page.locator('body').innerText()).not.toMatch(/secret-billing|hunter2|No connection/);
  };
  await showsNothing(form);
  await showsNothing(list);
  await list.reload();
  await showsNothing(list);
  await list.keyboard.press('Control+k');
  await list.keyboard.type('secret');
  await showsNothing(list);
  await form.getByRole('alert').getByRole('link', { name: 'Sign in' }).click();
  await signIn(form, shop.tokens.management);
  await expectNoDraft(form);
});

test('a sign-in replaces the remembered token, and a sign-out ends all tabs and their drafts', async () => {
  const first = await shop.tab('sign-in', 'none');
  await signIn(first, shop.tokens.management, true);
  await first.waitForURL(/overview/);
  const remembering = await tabBeside(first, 'eu-central/kv/create');
  await editor(remembering).fill('hunter2');
  await first.getByRole('button', { name: /^Token / }).click();
  await first.getByRole('link', { name: 'Use another token' }).click();
  await signIn(first, (await teamToken()).SecretID);
  await button(first, 'Token team').waitFor();
  await signInLink(await tabBeside(first, 'eu-central/services')).waitFor();
  await button(first, 'Token team').click();
  await button(first, 'Sign out').click();
  await signInLink(remembering).waitFor();
  await expectNoDraft(remembering);
  await remembering.reload();
  await signInLink(remembering).waitFor();
});

test('a dialog names its namespace, and does not survive the way back to another one', async () => {
  const page = await shop.tab('intentions', 'management');
  await button(page, 'Namespace default').click();
  await page.getByRole('link', { name: 'one', exact: true }).click();
  await button(page, 'New intention').first().click();
  await page.getByRole('dialog').getByText('In the namespace one').waitFor();
  await page.goBack();
  await button(page, 'Namespace default').waitFor();
  expect(await page.getByRole('dialog').count()).toBe(0);
});

test('a policy or token that does not exist is not taken for a fault of the own token', async () => {
  const id = '99999999-9999-4999-8999-999999999999';
  const page = await shop.tab(`access/policies/${id}`, 'management');
  await page.getByRole('heading', { name: 'Not found' }).waitFor();
  await page.goto(`${shop.url}/ui/eu-central/access/tokens/${id}`);
  await page.getByRole('heading', { name: 'Not found' }).waitFor();
});

test('"Use in this tab" leads to the namespace of the token', async () => {
  const given = { Description: 'of two', Policies: [{ Name: 'namespace-management' }] };
  const { AccessorID } = await shop.call<any>('PUT /v1/acl/token?ns=two', given);
  const page = await shop.tab('sign-in', 'none');
  await signIn(page, shop.tokens.management);
  await page.waitForURL(/overview/);
  await page.goto(`${shop.url}/ui/_default/~two/eu-central/access/tokens/${AccessorID}`);
  await button(page, 'Use in this tab').click();
  await button(page, 'Token of two').waitFor();
  await page.goto(`${shop.url}/ui/`);
  await button(page, 'Namespace two').waitFor();
});

test('tabs in many namespaces are all live, and further requests still get a connection', async () => {
  const list = await shop.tab('services', 'management');
  const pages: Page[] = [];
  for (const namespace of NAMESPACES) {
    await register(namespace, 'web', 'web-early');
    pages.push(await tabBeside(list, `_default/~${namespace}/eu-central/services/web/instances`));
    await row(pages.at(-1)!, 'web-early').waitFor();
  }
  for (const namespace of NAMESPACES) await register(namespace, 'web', `web-of-${namespace}`);
  for (const [at, page] of pages.entries()) {
    await row(page, `web-of-${NAMESPACES[at]}`).waitFor();
    expect(await row(page, 'web-of-').count()).toBe(1);
  }
  await register('default', 'latecomer');
  await row(list, 'latecomer').waitFor();
  expect(await list.evaluate(async () => (await fetch('/v1/status/leader')).status)).toBe(200);
});

test('a browser that blocks site data and lacks AbortSignal.any can sign in, and is live', async () => {
  const page = await (await shop.browser.window()).newPage();
  page.on('pageerror', (error) => shop.errors.push(String(error)));
  await page.addInitScript(() => {
    const get = (): never => {
      throw new DOMException('Access is denied for this document.', 'SecurityError');
    };
    for (const name of ['localStorage', 'sessionStorage', 'SharedWorker']) Object.defineProperty(window, name, { get });
    Reflect.deleteProperty(AbortSignal, 'any');
  });
  await page.goto(`${shop.url}/ui/eu-central/sign-in?to=/ui/eu-central/services`);
  await signIn(page, shop.tokens.management);
  await row(page, 'secret-billing').waitFor();
  await register('default', 'unstored');
  await row(page, 'unstored').waitFor();
});
