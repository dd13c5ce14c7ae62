import { createHash, generateKeyPairSync } from 'node:crypto';
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createTlsServer, type ServerOptions } from 'node:https';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { tokenEntry } from '@tribune/acl';
import { newPrivateKey, selfSign } from '@tribune/formats/x509';
import { readLimited } from '@tribune/platform';
import { exportJWK, SignJWT } from 'jose';
import { startGuarded } from './harness/access';
import type { Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';
import type { Answer } from './harness/exchange';

interface Token {
  readonly SecretID: string;
  readonly AuthMethod: string;
  readonly ServiceIdentities?: readonly { readonly ServiceName: string }[];
}

const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
const pem = publicKey.export({ type: 'spki', format: 'pem' }).toString();
const signed = (claims: Record<string, unknown>, key = privateKey): Promise<string> =>
  new SignJWT({ iss: 'us', aud: 'tribune', ...claims })
    .setProtectedHeader({ alg: 'RS256', kid: 'k1' })
    .setIssuedAt()
    .setExpirationTime('1h')
    .sign(key);

let harness: Harness;
let ask: Ask;
let root: string;
const asRoot: Ask = (line, body) => ask(line, body, { 'X-Consul-Token': root });
const login = (AuthMethod: string, BearerToken: string): Promise<Answer> =>
  ask('POST /v1/acl/login', { AuthMethod, BearerToken });

beforeAll(async () => {
  harness = await startGuarded();
  ask = asking(harness);
  root = jsonOf<Token>(await ask('PUT /v1/acl/bootstrap')).SecretID;
});
afterAll(() => harness.stop());

const jwtConfig = {
  JWTValidationPubKeys: [pem],
  BoundIssuer: 'us',
  BoundAudiences: ['tribune'],
  ClaimMappings: { '/job/name': 'job' },
};

const isCalled = (name: string) => (method: object) => (method as { Name: string }).Name.toLowerCase() === name;

async function createJwtMethod(Name: string): Promise<void> {
  const method = { Name, Type: 'jwt', MaxTokenTTL: '5m', Config: jwtConfig };
  expect((await asRoot('PUT /v1/acl/auth-method', method)).status).toBe(200);
  const rule = { AuthMethod: Name, BindType: 'service', BindName: '${value.job}-api', Selector: 'value.job != secret' };
  expect((await asRoot('PUT /v1/acl/binding-rule', rule)).status).toBe(200);
}

test('a signed token is exchanged for one with the privileges of the matching rules', async () => {
  await createJwtMethod('ci');
  const token = jsonOf<Token>(await login('ci', await signed({ job: { name: 'Web' } })));
  expect(token).toMatchObject({ AuthMethod: 'ci', ServiceIdentities: [{ ServiceName: 'web-api' }] });
  const own = { 'X-Consul-Token': token.SecretID };
  expect((await ask('GET /v1/acl/token/self', undefined, own)).status).toBe(200);
  expect((await ask('GET /v1/kv/x', undefined, own)).status).toBe(403);
  expect((await ask('POST /v1/acl/logout', undefined, own)).status).toBe(200);
  expect((await ask('GET /v1/acl/token/self', undefined, own)).status).toBe(403);
});

test.each([
  ['of somebody else', () => signed({}, generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey), 500],
  ['for another audience', () => signed({ aud: 'x' }), 500],
  ['of another issuer', () => signed({ iss: 'x' }), 500],
  ['that no rule matches', () => signed({ job: { name: 'secret' } }), 403],
  ['that is none', async () => 'x.y', 500],
])('a token %s is refused', async (_case, token, status) => {
  await createJwtMethod('refusing');
  expect((await login('refusing', await token())).status).toBe(status);
});

test('the tokens of a deleted method are worthless at once, and disappear with its rules', async () => {
  await createJwtMethod('gone');
  const { SecretID } = jsonOf<Token>(await login('gone', await signed({ job: { name: 'a' } })));
  expect((await asRoot('DELETE /v1/acl/auth-method/gone')).status).toBe(200);
  expect((await ask('GET /v1/catalog/services', undefined, { 'X-Consul-Token': SecretID })).status).toBe(403);
  expect(jsonOf(await asRoot('GET /v1/acl/tokens?authmethod=gone'))).toEqual([]);
  expect(jsonOf(await asRoot('GET /v1/acl/binding-rules?authmethod=gone'))).toEqual([]);
});

test('the name of a method has no letter case', async () => {
  await createJwtMethod('Build');
  const { SecretID } = jsonOf<Token>(await login('BUILD', await signed({ job: { name: 'a' } })));
  expect((await asRoot('GET /v1/acl/auth-method/build')).status).toBe(200);
  expect(jsonOf(await asRoot('GET /v1/acl/binding-rules?authmethod=build'))).toHaveLength(1);
  expect((await asRoot('PUT /v1/acl/auth-method', { Name: 'build', Type: 'jwt', Config: jwtConfig })).status).toBe(200);
  expect(jsonOf<object[]>(await asRoot('GET /v1/acl/auth-methods')).filter(isCalled('build'))).toHaveLength(1);
  expect((await asRoot('DELETE /v1/acl/auth-method/bUILD')).status).toBe(200);
  expect((await ask('GET /v1/catalog/services', undefined, { 'X-Consul-Token': SecretID })).status).toBe(403);
  expect(jsonOf(await asRoot('GET /v1/acl/tokens?authmethod=build'))).toEqual([]);
  expect(jsonOf(await asRoot('GET /v1/acl/binding-rules?authmethod=build'))).toEqual([]);
});

test('what is left of a deleted method does not belong to a new one of the same name', async () => {
  const SecretID = '12121212-3434-4565-8787-909090909090';
  const left = { AccessorID: SecretID, SecretID, Description: '', Local: true, CreateTime: '', AuthMethod: 'again' };
  harness.state.apply({ type: 'entry-set', ...tokenEntry(left) });
  const rule = JSON.stringify({ ID: SecretID, AuthMethod: 'again', Selector: '', BindType: 'service', BindName: 'db' });
  harness.state.apply({ type: 'entry-set', kind: 'acl-binding-rule', name: SecretID, value: rule });
  await createJwtMethod('again');
  const own = { 'X-Consul-Token': SecretID };
  expect((await ask('GET /v1/catalog/services', undefined, own)).status).toBe(403);
  expect(jsonOf(await asRoot('GET /v1/acl/binding-rules?authmethod=again'))).toHaveLength(1);
});

/** Another system, with an answer for each path. */
async function serve(
  answers: (url: URL, body: string) => unknown,
  tls?: ServerOptions,
): Promise<{ readonly server: Server; readonly url: string }> {
  const respond: RequestListener = (request, response) => {
    void readLimited(request, 1 << 20).then((body) => {
      const answer = answers(new URL(request.url!, 'http://x'), body.toString());
      response.writeHead(answer === undefined ? 404 : 200, { 'Content-Type': 'application/json' });
      response.end(JSON.stringify(answer ?? {}));
    });
  };
  const server = (tls ? createTlsServer(tls, respond) : createServer(respond)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return { server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

test.each(['http://127.0.0.1', 'https://127.0.0.1', '127.0.0.1', 'localhost'])(
  'Kubernetes at %s confirms a login',
  async (host) => {
    const key = newPrivateKey();
    const validity = { serialNumber: '01', notBefore: new Date(0), notAfter: new Date(Date.now() + 86_400_000) };
    const cert = await selfSign({ ...validity, commonName: 'localhost', ipAddresses: ['127.0.0.1'] }, key);
    const token = await signed({});
    const { server, url } = await serve(
      ({ pathname }, body) => {
        if (pathname.endsWith('/tokenreviews')) {
          const isOurs = (JSON.parse(body) as { spec: { token: string } }).spec.token === token;
          return {
            status: { authenticated: isOurs, user: { username: 'system:serviceaccount:shop:cart', uid: 'u1' } },
          };
        }
        return pathname === '/api/v1/namespaces/shop/serviceaccounts/cart' ? { metadata: {} } : undefined;
      },
      host.startsWith('http:') ? undefined : { key, cert },
    );
    server.unref();
    const Config = { Host: `${host}:${new URL(url).port}`, CACert: cert, ServiceAccountJWT: token };
    expect(textOf(await asRoot('PUT /v1/acl/auth-method', { Name: 'k8s', Type: 'kubernetes', Config }))).toContain(
      'k8s',
    );
    const rule = {
      AuthMethod: 'k8s',
      BindType: 'service',
      BindName: '${serviceaccount.name}',
      Selector: 'serviceaccount.namespace == shop',
    };
    expect((await asRoot('PUT /v1/acl/binding-rule', rule)).status).toBe(200);
    expect(jsonOf<Token>(await login('k8s', token)).ServiceIdentities).toEqual([{ ServiceName: 'cart' }]);
    expect(textOf(await login('k8s', await signed({ other: 1 })))).toBe('lookup failed: service account jwt not valid');
    await asRoot('DELETE /v1/acl/auth-method/k8s');
    server.close();
  },
);

describe('a login in the browser', () => {
  const RedirectURI = 'http://localhost:8550/oidc/callback';
  let provider: Server;
  let nonce: string;
  let challenge: string;

  beforeAll(async () => {
    const jwk = await exportJWK(publicKey);
    let idToken = '';
    const { server, url } = await serve(({ pathname }, body) => {
      if (pathname === '/keys') return { keys: [{ ...jwk, kid: 'k1', alg: 'RS256' }] };
      if (pathname === '/token') {
        const verifier = new URLSearchParams(body).get('code_verifier')!;
        const isProven = createHash('sha256').update(verifier).digest('base64url') === challenge;
        return isProven ? { id_token: idToken, access_token: 'a' } : undefined;
      }
      if (pathname === '/user') return { sub: 'ann', team: 'ops' };
      const at = (path: string): string => `${url}/${path}`;
      return {
        issuer: url,
        jwks_uri: at('keys'),
        authorization_endpoint: at('login'),
        token_endpoint: at('token'),
        userinfo_endpoint: at('user'),
      };
    });
    provider = server;
    const Config = {
      OIDCDiscoveryURL: url,
      OIDCClientID: 'tribune',
      OIDCClientSecret: 's',
      AllowedRedirectURIs: [RedirectURI],
      ClaimMappings: { team: 'team' },
    };
    expect(textOf(await asRoot('PUT /v1/acl/auth-method', { Name: 'sso', Type: 'oidc', Config }))).toContain('sso');
    await asRoot('PUT /v1/acl/binding-rule', { AuthMethod: 'sso', BindType: 'node', BindName: '${value.team}' });
    issue = async () => {
      idToken = await signed({ iss: url, sub: 'ann', nonce });
    };
  });
  let issue: () => Promise<void>;
  afterAll(() => provider.close());

  async function start(): Promise<string> {
    const answer = await ask('POST /v1/acl/oidc/auth-url', { AuthMethod: 'sso', RedirectURI, ClientNonce: 'mine' });
    const page = new URL(jsonOf<{ AuthURL: string }>(answer).AuthURL).searchParams;
    [nonce, challenge] = [page.get('nonce')!, page.get('code_challenge')!];
    await issue();
    return page.get('state')!;
  }

  it('ends with a token for the claims of the provider', async () => {
    const State = await start();
    const answer = await ask('POST /v1/acl/oidc/callback', {
      AuthMethod: 'sso',
      State,
      Code: 'c',
      ClientNonce: 'mine',
    });
    expect(jsonOf(answer)).toMatchObject({
      AuthMethod: 'sso',
      NodeIdentities: [{ NodeName: 'ops', Datacenter: 'dc1' }],
    });
  });

  it('cannot be completed by others, or with a state of their own', async () => {
    const State = await start();
    const callback = { AuthMethod: 'sso', State, Code: 'c', ClientNonce: 'mine' };
    expect((await ask('POST /v1/acl/oidc/callback', { ...callback, ClientNonce: 'theirs' })).status).toBe(403);
    expect((await ask('POST /v1/acl/oidc/callback', { ...callback, State: `${State}x`.slice(1) })).status).toBe(403);
    const elsewhere = { AuthMethod: 'sso', RedirectURI: 'https://evil.example/', ClientNonce: '' };
    expect(textOf(await ask('POST /v1/acl/oidc/auth-url', elsewhere))).toBe(
      'unauthorized redirect_uri: https://evil.example/',
    );
  });
});
