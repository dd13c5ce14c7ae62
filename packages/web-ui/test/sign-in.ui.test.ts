import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { freePort, ROOT } from '@tribune/testkit';
import type { Page } from 'playwright-core';
import { loginMocks, type LoginMocks } from './harness/login-mocks';
import { Shop } from './harness/shop';

let shop: Shop;
let provider: ChildProcess;
let issuer: string;
let mocks: LoginMocks;

beforeAll(async () => {
  [shop, mocks] = await Promise.all([Shop.open('', 'none'), loginMocks()]);
  const port = await freePort();
  issuer = `http://127.0.0.1:${port}`;
  const args = [join(__dirname, 'seed/identity-provider.mjs'), String(port), `${shop.url}/ui/oidc/callback`];
  provider = spawn(process.execPath, ['--require', join(ROOT, 'dist/end-with-parent.cjs'), ...args]);
  await once(provider.stdout!, 'data');
  await shop.call('PUT /v1/operator/tenancy', { Enabled: true });
  await shop.call('PUT /v1/namespace', { Name: 'billing' });
  for (const namespace of ['default', 'billing']) await allowSingleSignOn(namespace);
});
afterAll(async () => {
  provider?.kill();
  mocks?.close();
  await shop.close();
});
afterEach(() => expect(shop.errors).toEqual([]));

async function allowSingleSignOn(ns: string): Promise<void> {
  const Config = {
    ...{ OIDCDiscoveryURL: issuer, OIDCClientID: 'ui', OIDCClientSecret: 'hush', OIDCClientUsePKCE: true },
    ...{ AllowedRedirectURIs: [`${shop.url}/ui/oidc/callback`], ClaimMappings: { team: 'team' } },
  };
  await shop.call(`PUT /v1/acl/policy?ns=${ns}`, { Name: 'keys', Rules: 'key_prefix "" { policy = "read" }' });
  await shop.call(`PUT /v1/acl/role?ns=${ns}`, { Name: 'developers', Policies: [{ Name: 'keys' }] });
  await shop.call(`PUT /v1/acl/auth-method?ns=${ns}`, { Name: 'sso', Type: 'oidc', Config });
  await shop.call(`PUT /v1/kv/of-${ns}?ns=${ns}`, '1');
  await bind('sso', 'value.team == "shop"', ns);
}

const bind = (AuthMethod: string, Selector: string, ns = 'default') =>
  shop.call(`PUT /v1/acl/binding-rule?ns=${ns}`, { AuthMethod, Selector, BindType: 'role', BindName: 'developers' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const tokensOf = (method: string, ns = 'default') => shop.call(`GET /v1/acl/tokens?authmethod=${method}&ns=${ns}`);

async function logInAs(page: Page, user: string): Promise<void> {
  await button(page, 'Continue with single sign-on').click();
  await page.getByRole('link', { name: user, exact: true }).click();
}

async function signOut(page: Page): Promise<void> {
  await button(page, 'Token developers').click();
  const ended = page.waitForResponse(/\/v1\/acl\/logout/);
  await button(page, 'Sign out').click();
  await ended;
}

test('single sign-on leads back to the page before it, and its token ends when the user signs out', async () => {
  const page = await shop.tab('kv', 'none');
  await page.getByRole('banner').getByRole('link', { name: 'Sign in' }).click();
  await button(page, 'Single sign-on').click();
  await page.getByLabel('Auth method').fill('sso');
  await logInAs(page, 'ann');
  await page.getByRole('link', { name: 'of-default' }).first().waitFor();
  expect(await tokensOf('sso')).toHaveLength(1);
  await signOut(page);
  expect(await tokensOf('sso')).toEqual([]);
});

test('single sign-on with an auth method of a namespace leads there', async () => {
  const page = await shop.tab('sign-in', 'none');
  await page.goto(`${shop.url}/ui/_default/~billing/eu-central/sign-in?method=sso&to=/ui/eu-central/kv`);
  await logInAs(page, 'ann');
  await page.getByRole('link', { name: 'of-billing' }).first().waitFor();
  await signOut(page);
  expect(await tokensOf('sso', 'billing')).toEqual([]);
});

test('a refusal of the identity provider, and a login that no binding rule matches, are explained', async () => {
  const page = await shop.tab('sign-in?method=sso', 'none');
  await logInAs(page, 'nobody');
  await page.getByText('The identity provider refused the login: access_denied').waitFor();
  await page.getByRole('link', { name: 'Try again' }).click();
  await button(page, 'Single sign-on').click();
  await logInAs(page, 'bob');
  await page.getByText('no binding rule of the auth method sso gives you any permissions').waitFor();
});

// Programs log in with these methods. The UI shows them, takes their tokens, and ends them.
test.each(['jwt', 'kubernetes', 'aws-iam'] as const)(
  'the token of a %s login signs in, and ends with the sign-out',
  async (Type) => {
    const { Config, Selector, BearerToken } = mocks[Type];
    await shop.call('PUT /v1/acl/auth-method', { Name: Type, Type, Config });
    await bind(Type, Selector);
    const { SecretID } = await shop.call<any>('POST /v1/acl/login', { AuthMethod: Type, BearerToken });
    const page = await shop.tab('sign-in?to=/ui/eu-central/kv', 'none');
    await page.getByLabel('Token', { exact: true }).fill(SecretID);
    await button(page, 'Sign in').click();
    await page.getByRole('link', { name: 'of-default' }).first().waitFor();
    await signOut(page);
    expect(await tokensOf(Type)).toEqual([]);
  },
);

test('a sign-in that fails blames the token only if the agent does not know it', async () => {
  const page = await shop.tab('sign-in', 'none');
  const signIn = async (secret: string) => {
    await page.getByLabel('Token', { exact: true }).fill(secret);
    await button(page, 'Sign in').click();
  };
  await signIn('wrong');
  await page.getByText('The agent does not know this token.').waitFor();
  await signIn(`“${shop.tokens.management}”`);
  await page.getByText('it contains the character “').waitFor();
  for (const [status, body] of [
    [500, 'No cluster leader'],
    [429, 'rate limit exceeded'],
  ] as const) {
    const { promise: isSeen, resolve: release } = Promise.withResolvers<void>();
    await page.route('**/v1/acl/token/self*', (route) => isSeen.then(() => route.fulfill({ status, body })), {
      times: 1,
    });
    await signIn(shop.tokens.management);
    await button(page, 'Signing in…').waitFor();
    release();
    await page.getByText(`The token was not checked: ${body}`).waitFor();
  }
});

test('the secret of an auth method is hidden, and survives a change of the rest', async () => {
  const page = await shop.tab('access/auth-methods/sso', 'management');
  await page.getByText('<hidden>').waitFor();
  expect(await page.getByText('hush').count()).toBe(0);
  await page.getByLabel('Description').fill('People');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByText('Saved').waitFor();
  const method = await shop.call('GET /v1/acl/auth-method/sso');
  expect(method).toMatchObject({ Description: 'People', Config: { OIDCClientSecret: 'hush' } });
  await page.getByRole('button', { name: 'Show secrets' }).click();
  await page.getByText('hush').waitFor();
});
