import type { Page } from 'playwright-core';
import { Shop } from './harness/shop';

interface Policy {
  readonly ID: string;
  readonly Rules: string;
}
interface Token {
  readonly AccessorID: string;
  readonly SecretID: string;
  readonly Description: string;
  readonly Policies?: readonly { readonly Name: string }[];
}

let shop: Shop;
beforeAll(async () => void (shop = await Shop.open()));
afterAll(() => shop.close());

const policy = (name: string): Promise<Policy> => shop.call(`GET /v1/acl/policy/name/${name}`);
const tokenCalled = async (name: string): Promise<Token> =>
  (await shop.call<readonly Token[]>('GET /v1/acl/tokens')).find(({ Description }) => Description === name)!;
const save = (page: Page): Promise<void> => page.getByRole('button', { name: 'Save', exact: true }).click();

async function write(page: Page, text: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Rules' }).click();
  await page.keyboard.press('Control+a');
  await page.keyboard.press('Delete');
  await page.keyboard.type(text);
}

test('the editor of a policy says what the rules allow while they are typed', async () => {
  const page = await shop.tab('acls/policies/create', 'management');
  await page.getByLabel('Name').fill('search-team');
  await write(page, 'key_prefix "search/" { policy = "writ" }');
  await page.getByText('Invalid key_prefix policy').waitFor();
  await write(page, 'key_prefix "search/" { policy = "write" }\nservice "search" { policy = "read" }');
  await page.getByText('Read and write keys under search/').waitFor();
  await page.getByText('Read the service search').waitFor();
  await page.getByText('default policy: deny').waitFor();
  await page.getByRole('button', { name: 'Create' }).click();
  await page.getByRole('heading', { name: 'search-team' }).waitFor();
  const { ID, Rules } = await policy('search-team');
  expect(Rules).toContain('service "search"');
  expect(page.url()).toContain(ID);
});

test('what somebody else saves meanwhile is not overwritten unseen', async () => {
  const { ID } = await policy('pipeline');
  const page = await shop.tab(`access/policies/${ID}`, 'management');
  await write(page, 'operator = "read"');
  await shop.call(`PUT /v1/acl/policy/${ID}`, { Name: 'pipeline', Rules: 'operator = "write"' });
  await page.getByText('Somebody else has changed this policy').waitFor();
  expect(await page.getByRole('button', { name: 'Save', exact: true }).isDisabled()).toBe(true);
  expect((await policy('pipeline')).Rules).toBe('operator = "write"');
  await page.getByRole('button', { name: 'Keep mine' }).click();
  await save(page);
  await page.getByText('Saved').waitFor();
  expect((await policy('pipeline')).Rules).toBe('operator = "read"');
});

test('a token is created, shows its secret on request, is used in this tab, cloned and deleted', async () => {
  const page = await shop.tab('access', 'management');
  await page.getByRole('link', { name: 'New token' }).click();
  await page.getByLabel('Description').fill('night shift');
  await page.getByLabel('Policies', { exact: true }).first().fill('on-call');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Create' }).click();
  await page.getByRole('heading', { name: 'night shift' }).waitFor();
  const token = await tokenCalled('night shift');
  expect(token.Policies).toMatchObject([{ Name: 'on-call' }]);
  expect(await page.content()).not.toContain(token.SecretID);
  await page.getByRole('button', { name: 'Show' }).click();
  await page.getByText(token.SecretID).waitFor();
  await page.getByRole('button', { name: 'Clone' }).click();
  await page.getByRole('dialog').getByLabel('Description').fill('night shift 2');
  await page.getByRole('dialog').getByRole('button', { name: 'Clone' }).click();
  await page.getByRole('heading', { name: 'night shift 2' }).waitFor();
  await page.getByRole('button', { name: 'Delete night shift 2' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await page.getByRole('link', { name: 'night shift' }).click();
  expect(await tokenCalled('night shift 2')).toBeUndefined();
  await page.getByRole('button', { name: 'Use in this tab' }).click();
  await page.getByRole('button', { name: 'Token night shift' }).waitFor();
});

test('a role is created and given to those who sign in', async () => {
  const page = await shop.tab('acls/roles/create', 'management');
  await page.getByLabel('Name').fill('search-owners');
  await page.getByLabel('Service identities').fill('search');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Create' }).click();
  await page.getByRole('heading', { name: 'search-owners' }).waitFor();
  await page.goto(`${shop.url}/ui/eu-central/acls/auth-methods/pipelines`);
  await page.getByRole('button', { name: 'New rule' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Selector').fill('value.repository == "shop/search"');
  await dialog.getByLabel('Name').fill('search-owners');
  await dialog.getByRole('button', { name: 'Create' }).click();
  await page.locator('li', { hasText: 'search-owners' }).waitFor();
  const rules = await shop.call('GET /v1/acl/binding-rules?authmethod=pipelines');
  expect(rules).toContainEqual(expect.objectContaining({ BindType: 'role', BindName: 'search-owners' }));
});

test('why something is denied: the rule that decides, for any token', async () => {
  const { AccessorID } = await tokenCalled('on-call');
  const page = await shop.tab(`access/tokens/${AccessorID}`, 'management');
  await page.getByRole('link', { name: 'Why denied?' }).click();
  await page.getByLabel('Name').fill('secrets/db');
  await page.getByRole('heading', { name: 'Denied' }).waitFor();
  await page.getByLabel('Token', { exact: true }).fill('');
  await page.getByRole('heading', { name: 'Allowed' }).waitFor();
  await page.getByLabel('Token', { exact: true }).fill('on-call');
  await page.getByText('key_prefix "secrets/" { policy = "deny" }').waitFor();
  await page.getByRole('link', { name: 'on-call' }).click();
  await page.getByText('No access to keys under secrets/').waitFor();
});

test('who may not read tokens sees which permission is missing, and can still ask for reasons', async () => {
  const page = await shop.tab('access', 'release-pipeline');
  await page.getByText('Your token may not read this (acl)').waitFor();
  await page.getByRole('link', { name: 'Why denied?' }).click();
  await page.getByLabel('Name').fill('secrets/db');
  await page.getByRole('heading', { name: 'Denied' }).waitFor();
});

test('tokens tell when and from where they were last used', async () => {
  await shop.call('GET /v1/catalog/nodes', undefined, 'release-pipeline');
  const page = await shop.tab('access/tokens', 'management');
  const row = page.locator('[data-row]', { hasText: 'release-pipeline' });
  await row.getByText('this hour').waitFor();
  await row.getByRole('link').click();
  await page.getByText('this hour from 127.0.0.1').waitFor();
  await page.goBack();
  await page.getByRole('button', { name: 'Unused for', exact: true }).click();
  await page.getByRole('button', { name: 'Unused for 30 days' }).click();
  await page.getByText('No token has been unused for that long.').waitFor();
});

test('why something is denied has no answer for a text that names no token', async () => {
  const { AccessorID, SecretID } = await tokenCalled('on-call');
  const page = await shop.tab('access/why?name=secrets/db', 'management');
  await page.setViewportSize({ width: 375, height: 740 });
  for (const text of ['on-', SecretID]) {
    await page.getByLabel('Token', { exact: true }).fill(AccessorID);
    await page.getByRole('heading', { name: 'Denied' }).waitFor();
    const copy = await page.getByRole('button', { name: 'Copy' }).boundingBox();
    expect(copy.x + copy.width).toBeLessThan(375);
    await page.getByLabel('Token', { exact: true }).fill(text);
    await page.getByText('Choose a token from the list').waitFor();
    expect(page.url()).not.toContain(text);
  }
});

test('a token is not created with an unfinished name, and a refused one leaves no policy behind', async () => {
  const page = await shop.tab('access/tokens/create', 'management');
  const create = () => page.getByRole('button', { name: 'Create' }).click();
  await page.getByLabel('Description').fill('unfinished');
  await page.getByLabel('May read services').fill('unwanted');
  await page.getByLabel('Expires after').fill('1s');
  await page.getByLabel('Policies', { exact: true }).fill('on-ca');
  await page.keyboard.press('Tab');
  await page.getByText('“on-ca” is not added.').waitFor();
  await create();
  await page.locator('input:focus:invalid').fill('');
  await create();
  await page.getByRole('alert').getByText('ExpirationTime').waitFor();
  expect(await tokenCalled('unfinished')).toBeUndefined();
  await expect(policy('read-service-unwanted')).rejects.toThrow('404');
});

test('an auth method is not saved while its configuration is invalid', async () => {
  const page = await shop.tab('access/auth-methods/pipelines', 'management');
  await page.getByLabel('Description').fill('changed');
  await page.getByRole('textbox', { name: 'Configuration' }).fill('{"a": ');
  await save(page);
  await page.getByText('Nothing was saved. The configuration is not valid JSON').waitFor();
  expect(await shop.call('GET /v1/acl/auth-method/pipelines')).not.toMatchObject({ Description: 'changed' });
});

test('the deletion of a policy counts the tokens that have it through a role', async () => {
  const { ID } = await shop.call('PUT /v1/acl/policy', { Name: 'indirect' });
  await shop.call('PUT /v1/acl/role', { Name: 'indirect', Policies: [{ ID }] });
  for (const link of ['Roles', 'Policies']) await shop.call('PUT /v1/acl/token', { [link]: [{ Name: 'indirect' }] });
  const page = await shop.tab(`access/policies/${ID}`, 'management');
  await page.getByRole('button', { name: 'Delete indirect' }).click();
  await page.locator('dialog dl > div', { hasText: 'Tokens that have it' }).getByText('2').waitFor();
});

test('no page has thrown an error or broken the security policy', () => expect(shop.errors).toEqual([]));
