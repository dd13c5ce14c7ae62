import { Shop } from './harness/shop';

let shop: Shop;
beforeAll(async () => void (shop = await Shop.open()));
afterAll(() => shop.close());

test('gossip lists the members of both pools', async () => {
  const page = await shop.tab('gossip', 'management');
  await page.getByText('1 member alive').waitFor();
  await page.getByText('by this agent, since you opened this page').waitFor();
  await page
    .locator('[data-row]', { hasText: 'server-1' })
    .getByText(/^Tribune \d+\.\d+\.\d+/)
    .waitFor();
  await page.getByRole('button', { name: 'All servers (WAN)' }).click();
  await page.locator('[data-row]', { hasText: 'server-1.eu-central' }).getByText('alive', { exact: true }).waitFor();
});

test('entries of the whole mesh have a page', async () => {
  const page = await shop.tab('mesh', 'management');
  await page.getByRole('link', { name: 'proxy-defaults' }).click();
  const editor = page.locator('[data-editor] [contenteditable]');
  await editor.getByText('global').waitFor();
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByText('proxy-defaults is saved').waitFor();
  await page.locator('[data-row]', { hasText: 'proxy-defaults' }).getByText('yes').waitFor();
});

test('a cluster is invited, shown, and removed', async () => {
  const page = await shop.tab('peers', 'management');
  await page.getByText('No peers yet').waitFor();
  await page.getByRole('button', { name: 'Invite a cluster' }).click();
  await page.getByLabel('Name of the other cluster').fill('us-west');
  await page.getByRole('button', { name: 'Generate the token' }).click();
  await page.getByText('Give this token to the other cluster').waitFor();
  await page.getByRole('button', { name: 'Close' }).click();
  const row = page.locator('[data-row]', { hasText: 'us-west' });
  await row.getByText(/^invited/).waitFor();
  await row.getByRole('img', { name: 'Last hour: passing' }).waitFor();
  await row.getByRole('link', { name: 'us-west' }).click();
  await page.getByText('The other cluster exports no service to this one.').waitFor();
  await page.goBack();
  await row.getByRole('button', { name: 'Actions for us-west' }).click();
  await page.getByRole('button', { name: 'Remove' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Remove' }).click();
  await page.getByText('No peers yet').waitFor();
});

test('a rule is created, is not replaced by another new one, and is deleted', async () => {
  const page = await shop.tab('intentions?filter=tax', 'management');
  const create = async (): Promise<void> => {
    await page.getByRole('button', { name: 'New intention' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('From').fill('tax');
    await dialog.getByLabel('To', { exact: true }).fill('cart');
    await dialog.getByRole('button', { name: 'Save' }).click();
  };
  await create();
  const row = page.locator('[data-row]', { hasText: 'tax' });
  await row.getByText('allow').waitFor();
  await create();
  await page.getByText('This intention exists already.').waitFor();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await row.getByRole('button', { name: 'Actions for tax → cart' }).click();
  await page.locator('[popover]:popover-open').getByText('Delete').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await row.waitFor({ state: 'detached' });
});

test('intentions tell whether one service may call another, and which rule decides', async () => {
  await shop.call('PUT /v1/connect/intentions/exact?source=cart&destination=payments', { Action: 'deny' });
  const page = await shop.tab('intentions?filter=cart', 'management');
  await page.locator('[data-row]', { hasText: 'payments' }).getByText('deny').waitFor();
  await page.getByLabel('From').fill('cart');
  await page.getByLabel('To', { exact: true }).fill('payments');
  await page.getByText('Denied by the intention cart → payments').waitFor();
});

test('an intention by path is neither allowed nor denied, and the topology shows its paths', async () => {
  await shop.call('PUT /v1/catalog/register', { Node: 'n', Address: '10.7.0.1', Service: { Service: 'paths' } });
  await shop.call('PUT /v1/config', { Kind: 'service-defaults', Name: 'paths', Protocol: 'http' });
  const Permissions = [{ Action: 'deny', HTTP: { PathPrefix: '/admin' } }];
  await shop.call('PUT /v1/connect/intentions/exact?source=cart&destination=paths', { Permissions });
  const page = await shop.tab('intentions?filter=/admin', 'management');
  await page.getByLabel('From').fill('cart');
  await page.getByLabel('To', { exact: true }).fill('paths');
  await page.getByText('Depends on the request, by the intention cart → paths').waitFor();
  await page.locator('[data-row]', { hasText: 'paths' }).getByRole('link').click();
  await page.locator('[data-side=from]', { hasText: 'cart' }).click();
  await page.getByRole('complementary').getByText('deny /admin*').waitFor();
});

test('the mesh page does not call missing what the token may not see', async () => {
  const Services = [{ Name: 'cart', Consumers: [{ Peer: 'west' }] }];
  await shop.call('PUT /v1/config', { Kind: 'exported-services', Name: 'default', Services });
  await shop.call('PUT /v1/acl/policy', { Name: 'team', Rules: 'service "own" { policy = "read" }' });
  const { SecretID } = await shop.call('PUT /v1/acl/token', { Policies: [{ Name: 'team' }] });
  const page = await shop.tab('mesh', SecretID);
  await page.getByText('Your token sees no calls between services.').waitFor();
  await page.getByText('Your token may not see some of these.').nth(1).waitFor();
  await page.locator('[data-row]', { hasText: 'exported-services' }).getByText('unknown').waitFor();
});
