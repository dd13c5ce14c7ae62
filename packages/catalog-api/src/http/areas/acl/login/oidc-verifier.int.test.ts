import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { readLimited } from '@tribune/platform';
import { exportJWK, SignJWT } from 'jose';
import { OIDC, readConfig } from './method-config';
import { oidcVerifier } from './oidc-verifier';

const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'prime256v1' });
const login = { redirectUri: 'http://localhost/', nonce: 'n', codeVerifier: '' };
const inHeader = `Basic ${Buffer.from('tribune:s%20%26').toString('base64')}`;

describe.each([
  ['in the form, as it tells', 'form', ['client_secret_post'], ['form']],
  ['in the form, without telling', 'form', undefined, ['header', 'form']],
  ['in a header, as it tells', 'header', ['client_secret_post', 'client_secret_basic'], ['header']],
  ['in a header, but tells otherwise', 'header', ['client_secret_post'], ['form', 'header']],
])('a provider that takes the secret %s', (_what, taken, methods, places) => {
  let provider: Server;
  let url: string;
  let seen: string[];
  beforeEach(async () => {
    seen = [];
    const idToken = (): Promise<string> =>
      new SignJWT({ iss: url, sub: 'ann', aud: 'tribune', nonce: 'n' })
        .setProtectedHeader({ alg: 'ES256' })
        .setIssuedAt()
        .setExpirationTime('1m')
        .sign(privateKey);
    const answers: Record<string, (form: URLSearchParams, header?: string) => Promise<object> | object> = {
      '/.well-known/openid-configuration': () => ({
        issuer: url,
        jwks_uri: `${url}/keys`,
        token_endpoint: `${url}/token`,
        authorization_endpoint: `${url}/login`,
        token_endpoint_auth_methods_supported: methods,
      }),
      '/keys': async () => ({ keys: [await exportJWK(publicKey)] }),
      '/token': async (form, header) => {
        const place = header === inHeader ? 'header' : form.get('client_secret') === 's &' ? 'form' : 'none';
        seen.push(place);
        return place === taken
          ? { id_token: await idToken(), refresh_token: '', scope: null }
          : { error: 'invalid_client' };
      },
    };
    provider = createServer(async (request, response) => {
      const form = new URLSearchParams((await readLimited(request, 10_000)).toString());
      const answer = await answers[request.url!]!(form, request.headers.authorization);
      response.writeHead('error' in answer ? 401 : 200).end(JSON.stringify(answer));
    }).listen(0, '127.0.0.1');
    await once(provider, 'listening');
    url = `http://127.0.0.1:${(provider.address() as AddressInfo).port}`;
  });
  afterEach(() => provider.close());

  it('gets it there', async () => {
    const config = {
      OIDCDiscoveryURL: url,
      OIDCClientID: 'tribune',
      OIDCClientSecret: 's &',
      AllowedRedirectURIs: [login.redirectUri],
      JWTSupportedAlgs: ['ES256'],
    };
    const verifier = await oidcVerifier(readConfig(config, OIDC), Date.now);
    await verifier.complete(login, 'code');
    await verifier.complete(login, 'code');
    // The second login knows the way.
    expect(seen).toEqual([...places, taken]);
  });
});
