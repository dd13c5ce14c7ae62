import { readFileSync } from 'node:fs';
import { Shop } from './harness/shop';

let shop;
beforeAll(async () => void (shop = await Shop.open()));
afterAll(() => shop.close());

const row = (page, text) => page.locator('[data-row]', { hasText: text });
const button = (page, name) => page.getByRole('button', { name, exact: true });
const register = (query, Service) =>
  shop.call(`PUT /v1/catalog/register?${query}`, { Node: 'n', Address: '10.0.0.1', Service: { Service } });

async function tabAt(path, token = 'management') {
  const page = await shop.tab('overview', token);
  await page.goto(`${shop.url}/ui/${path}`);
  return page;
}

test('without namespaces, pages show and send nothing of them', async () => {
  const page = await shop.tab('overview');
  const urls = [];
  page.on('request', (request) => urls.push(request.url()));
  await page.goto(`${shop.url}/ui/_default/~default/eu-central/services`);
  await row(page, 'payments-db').click();
  await page.waitForURL(/\/ui\/eu-central\/services\/payments-db/);
  expect(await page.getByText(/namespace/i).count()).toBe(0);
  expect(urls.filter((url) => /[?&](ns|partition)=|v1\/(namespace|partition)/.test(url))).toEqual([]);
});

describe('with namespaces', () => {
  beforeAll(async () => {
    await shop.call('PUT /v1/operator/tenancy', { Enabled: true });
    await shop.call('PUT /v1/partition', { Name: 'eu' });
    await shop.call('PUT /v1/namespace', { Name: 'billing', Description: 'Invoices', Quota: { Keys: 4 } });
    await shop.call('PUT /v1/kv/rate?ns=billing', '19');
    await register('ns=billing', 'invoices');
    await register('partition=eu', 'abroad');
  });
  afterEach(() => expect(shop.errors).toEqual([]));

  test('the menu leads to the same place in another namespace or partition, which is live, too', async () => {
    const page = await shop.tab('services', 'management');
    await row(page, 'payments-db').waitFor();
    await button(page, 'Namespace default').click();
    await page.getByRole('link', { name: 'billing' }).click();
    await page.waitForURL(/\/ui\/_default\/~billing\/eu-central\/services$/);
    await row(page, 'invoices').getByTitle('invoices', { exact: true }).waitFor();
    await register('ns=billing', 'reminders');
    await row(page, 'reminders').waitFor();
    expect(await page.locator('[data-row]').count()).toBe(2);
    await button(page, 'Namespace billing').click();
    await page.getByRole('group', { name: 'Partition' }).getByRole('link', { name: 'eu' }).click();
    await row(page, 'abroad').waitFor();
    expect(await page.locator('[data-row]').count()).toBe(1);
  });

  test('after signing in, the user is in the namespace of the token, and may change its keys', async () => {
    const Policies = [{ Name: 'namespace-management' }];
    const { SecretID } = await shop.call('PUT /v1/acl/token?ns=billing', { Policies });
    const page = await shop.tab('kv', 'none');
    await page.getByRole('link', { name: 'Sign in' }).first().click();
    await page.getByLabel('Token', { exact: true }).fill(SecretID);
    await button(page, 'Sign in').click();
    await button(page, 'Namespace billing').waitFor();
    await page.getByRole('link', { name: 'rate' }).first().click();
    await page.waitForURL(/\/ui\/_default\/~billing\/eu-central\/kv\/rate/);
    await page.locator('.cm-content').fill('7');
    await button(page, 'Save').click();
    await page.getByText('Saved rate').waitFor();
    expect(await shop.call('GET /v1/kv/rate?ns=billing&raw')).toBe(7);
  });

  test('a rule about a service of another namespace names it, and deletes only itself', async () => {
    for (const source of ['default/web', 'billing/web'])
      await shop.call(`PUT /v1/connect/intentions/exact?source=${source}&destination=billing/invoices`, {
        Action: 'allow',
      });
    const page = await tabAt('~billing/eu-central/mesh');
    await page
      .getByRole('link', { name: /default\/web/ })
      .first()
      .waitFor();
    await page.getByRole('link', { name: 'Intentions', exact: true }).first().click();
    await button(page, 'Actions for default/web → invoices').click();
    await button(row(page, 'default/web'), 'Delete').click();
    await button(page.getByRole('dialog'), 'Delete').click();
    await row(page, 'default/web').waitFor({ state: 'detached' });
    expect(await shop.call('GET /v1/connect/intentions?ns=billing')).toMatchObject([{ SourceNS: 'billing' }]);
  });

  test('intentions of other namespaces are listed and decide, and * is only this namespace', async () => {
    const intend = (sides, Action) => shop.call(`PUT /v1/connect/intentions/exact?ns=billing&${sides}`, { Action });
    await intend('source=dunning&destination=default/archive', 'allow');
    await intend('source=*&destination=dunning', 'deny');
    const page = await tabAt('~billing/eu-central/intentions');
    await row(page, 'default/archive').waitFor();
    for (const [from, to, answer] of [
      ['dunning', 'default/archive', 'Allowed by the intention dunning → default/archive'],
      ['billing/x', 'billing/dunning', 'Denied by the intention any service in billing → dunning'],
    ]) {
      await page.getByLabel('From').fill(from);
      await page.getByLabel('To', { exact: true }).fill(to);
      await page.getByText(answer).waitFor();
    }
  });

  test('why something is denied leads to a default policy in its own namespace', async () => {
    const { ID } = await shop.call('PUT /v1/acl/policy', {
      Name: 'for-all',
      Rules: 'namespace_prefix "" { key "open" { policy = "read" } }',
    });
    await shop.call('PUT /v1/namespace', { Name: 'defaults', ACLs: { PolicyDefaults: [{ ID }] } });
    const { AccessorID } = await shop.call('PUT /v1/acl/token?ns=defaults', {});
    const page = await tabAt(`~defaults/eu-central/access/why?name=open&accessor=${AccessorID}`);
    await page.getByRole('link', { name: 'for-all' }).click();
    await button(page, 'Delete for-all').click();
    await page.getByRole('dialog').getByText('defaults', { exact: true }).waitFor();
  });

  test('a namespace is created, edited, deleted and brought back', async () => {
    const page = await shop.tab('namespaces', 'management');
    const dialog = page.getByRole('dialog');
    await row(page, 'billing').getByText('1 of 4').waitFor();
    await button(page, 'New namespace').click();
    await dialog.getByLabel('Name', { exact: true }).fill('search');
    await dialog.getByLabel('Total size').fill('much');
    await button(dialog, 'Create').click();
    await dialog.getByText('write a size such as 64 MB').waitFor();
    await dialog.getByLabel('Total size').fill('2 MB');
    await button(dialog, 'Create').click();
    await row(page, 'search').getByText('of 2.0 MB').waitFor();
    await shop.call('PUT /v1/kv/index?ns=search', '1');

    await button(page, 'Actions for search').click();
    await button(row(page, 'search'), 'Edit').click();
    await dialog.getByLabel('Keys', { exact: true }).fill('1');
    await button(dialog, 'Save').click();
    await row(page, 'search').locator('[data-fullness=full]', { hasText: '1 of 1' }).waitFor();

    await button(page, 'Actions for search').click();
    await button(row(page, 'search'), 'Delete').click();
    await button(dialog, 'Delete').click();
    await button(page, 'Undo').click();
    await button(dialog, 'Restore').click();
    await button(dialog, 'Close').click();
    await row(page, 'search').getByText('1 of 1').waitFor();
    expect(await shop.call('GET /v1/kv/index?ns=search&raw')).toBe(1);
  });

  test('the page of namespaces has no barrier, and fits a phone', async () => {
    const page = await shop.tab('namespaces', 'management');
    await row(page, 'billing').waitFor();
    await page.evaluate(`${readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8')};0`);
    for (const width of [1440, 1024, 320]) {
      await page.setViewportSize({ width, height: 900 });
      expect(await page.evaluate('axe.run().then((all) => all.violations.map(({ id }) => id))')).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
    }
  });

  test('an address with a namespace that does not exist says so', async () => {
    const page = await tabAt('~biling/eu-central/services');
    await page.getByText('The namespace biling does not exist.').waitFor();
  });
});
