import { generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Shop } from './harness/shop';

const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
const encoded = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');

let shop: Shop;
let provider: Server;
let issuer: string;
/** What the provider does with the next login. */
let isRefusing = false;

/** An identity provider at which Ann is always signed in. */
async function startProvider(): Promise<void> {
  let nonce = '';
  provider = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url!, issuer);
    if (pathname === '/login') {
      nonce = searchParams.get('nonce')!;
      const back = new URL(searchParams.get('redirect_uri')!);
      back.searchParams.set('state', searchParams.get('state')!);
      if (isRefusing) back.searchParams.set('error', 'access_denied');
      else back.searchParams.set('code', 'c');
      response.writeHead(302, { Location: back.href }).end();
      return;
    }
    response.writeHead(200, { 'Content-Type': 'application/json' }).end(JSON.stringify(answerTo(pathname, nonce)));
  }).listen(0, '127.0.0.1');
  await once(provider, 'listening');
  issuer = `http://127.0.0.1:${(provider.address() as AddressInfo).port}`;
}

function answerTo(pathname: string, nonce: string): object {
  if (pathname === '/keys') return { keys: [{ ...publicKey.export({ format: 'jwk' }), kid: 'k', alg: 'RS256' }] };
  if (pathname === '/token') return { id_token: idToken(nonce), access_token: 'a' };
  if (pathname === '/user') return { sub: 'ann' };
  const ends = {
    jwks_uri: 'keys',
    authorization_endpoint: 'login',
    token_endpoint: 'token',
    userinfo_endpoint: 'user',
  };
  return { issuer, ...Object.fromEntries(Object.entries(ends).map(([name, path]) => [name, `${issuer}/${path}`])) };
}

function idToken(nonce: string): string {
  const now = Math.floor(Date.now() / 1000);
  const claims = { iss: issuer, aud: 'ui', sub: 'ann', team: 'shop', nonce, iat: now, exp: now + 600 };
  const text = `${encoded({ alg: 'RS256', kid: 'k' })}.${encoded(claims)}`;
  return `${text}.${sign('sha256', Buffer.from(text), privateKey).toString('base64url')}`;
}

beforeAll(async () => {
  shop = await Shop.open();
  await startProvider();
  const Config = {
    ...{ OIDCDiscoveryURL: issuer, OIDCClientID: 'ui', OIDCClientSecret: 'hush' },
    ...{ AllowedRedirectURIs: [`${shop.url}/ui/oidc/callback`], ClaimMappings: { team: 'team' } },
  };
  await shop.call('PUT /v1/acl/auth-method', { Name: 'sso', Type: 'oidc', Config });
  const Selector = 'value.team == "shop"';
  await shop.call('PUT /v1/acl/binding-rule', {
    ...{ AuthMethod: 'sso', Selector, BindType: 'role', BindName: 'developers' },
  });
});
afterAll(async () => {
  await shop.close();
  provider.close();
});

const tokensOfLogins = (): Promise<readonly object[]> => shop.call('GET /v1/acl/tokens?authmethod=sso');

test('single sign-on gives this tab a token, which ends when the user signs out', async () => {
  const page = await shop.tab('sign-in', 'none');
  await page.getByRole('button', { name: 'Single sign-on' }).click();
  await page.getByLabel('Auth method').fill('sso');
  await page.getByRole('button', { name: 'Continue with single sign-on' }).click();
  await page.getByRole('button', { name: 'Token developers' }).waitFor();
  expect(page.url()).toBe(`${shop.url}/ui/eu-central/overview`);
  expect(await tokensOfLogins()).toHaveLength(1);
  await page.getByRole('button', { name: 'Token developers' }).click();
  const ended = page.waitForResponse(/\/v1\/acl\/logout/);
  await page.getByRole('button', { name: 'Sign out' }).click();
  await page.getByRole('banner').getByRole('link', { name: 'Sign in' }).waitFor();
  await ended;
  expect(await tokensOfLogins()).toEqual([]);
});

test('a refusal of the identity provider is told', async () => {
  isRefusing = true;
  const page = await shop.tab('sign-in?method=sso', 'none');
  await page.getByRole('button', { name: 'Continue with single sign-on' }).click();
  await page.getByText('The identity provider refused the login: access_denied').waitFor();
  await page.getByRole('link', { name: 'Try again' }).click();
  await page.getByRole('heading', { name: 'Sign in to eu-central' }).waitFor();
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

test('no page has thrown an error or broken the security policy', () => expect(shop.errors).toEqual([]));
