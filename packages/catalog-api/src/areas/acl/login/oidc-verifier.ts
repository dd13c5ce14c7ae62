import { createHash } from 'node:crypto';
import type { AddressGuard } from '@tribune/platform';
import { RemoteError, RemoteJson } from '@tribune/platform/remote-json';
import { identityOf } from './claims';
import type { Identity, Verifier } from './identity';
import { byKeySet, discover, type Provider, type VerifySignature } from './jwt-keys';
import { checkAudience, checkClaims, type RegisteredClaims } from './jwt-times';
import { checkMappings, claimFields, fail } from './jwt-verifier';
import type { LoginState } from './login-state';
import { JWT, type OidcConfig } from './method-config';

/** Auth methods of type `oidc`: a login in the browser at a provider of OpenID Connect. */
export interface OidcVerifier extends Verifier {
  readonly redirects: readonly string[];
  readonly usesPkce: boolean;
  /** The provider's login page. `state` is the text that the browser brings back. */
  pageFor(login: LoginState, state: string): string;
  /** Exchanges the code that the browser brings back. */
  complete(login: LoginState, code: string): Promise<Identity>;
}

type Claims = RegisteredClaims & Readonly<Record<string, unknown>>;

const NO_LOGIN_BY_TOKEN = 'ClaimsFromJWT is incompatible with type "oidc"';

/** Throws if the configuration is wrong or the provider does not answer. */
export async function oidcVerifier(
  config: OidcConfig,
  nowMs: () => number,
  guard?: AddressGuard,
): Promise<OidcVerifier> {
  checkConfig(config);
  const remote = new RemoteJson({ ca: config.OIDCDiscoveryCACert }, guard);
  const provider = await discover(config.OIDCDiscoveryURL, remote).catch((error: Error) =>
    fail('OIDCDiscoveryURL', error),
  );
  const algorithms = config.JWTSupportedAlgs.length > 0 ? config.JWTSupportedAlgs : ['RS256'];
  const { verify } = byKeySet(provider.jwks_uri, remote, { JWTSupportedAlgs: algorithms });
  const exchange = new CodeExchange(config, provider, remote, verify, nowMs);
  return {
    ...claimFields(config),
    redirects: config.AllowedRedirectURIs,
    usesPkce: config.OIDCClientUsePKCE,
    verify: () => Promise.reject(new Error(NO_LOGIN_BY_TOKEN)),
    pageFor: (login, state) => pageFor(config, provider, login, state),
    complete: (login, code) => exchange.identity(login, code),
  };
}

function pageFor(config: OidcConfig, provider: Provider, login: LoginState, state: string): string {
  const page = new URL(provider.authorization_endpoint);
  const given: Record<string, string> = {
    response_type: 'code',
    client_id: config.OIDCClientID,
    redirect_uri: login.redirectUri,
    scope: [...new Set(['openid', ...config.OIDCScopes])].join(' '),
    state,
    nonce: login.nonce,
  };
  if (config.OIDCACRValues.length > 0) given.acr_values = config.OIDCACRValues.join(' ');
  if (login.codeVerifier !== '') {
    given.code_challenge = createHash('sha256').update(login.codeVerifier).digest('base64url');
    given.code_challenge_method = 'S256';
  }
  for (const [name, value] of Object.entries(given)) page.searchParams.set(name, value);
  return page.href;
}

/** The session at the provider ends when a browser opens this: https://openid.net/specs/openid-connect-rpinitiated-1_0.html */
function logoutUrl(config: OidcConfig, provider: Provider, idToken: string): string | undefined {
  const endpoint = config.OIDCLogoutURL || provider.end_session_endpoint;
  if (!isWebPage(endpoint)) return undefined;
  const page = new URL(endpoint);
  page.searchParams.set('id_token_hint', idToken);
  page.searchParams.set('client_id', config.OIDCClientID);
  const [back] = config.OIDCPostLogoutRedirectURIs;
  if (back !== undefined) page.searchParams.set('post_logout_redirect_uri', back);
  return page.href;
}

const isWebPage = (url: string): boolean => URL.canParse(url) && /^https?:$/.test(new URL(url).protocol);

class CodeExchange {
  private sendsSecretInForm: boolean;

  constructor(
    private readonly config: OidcConfig,
    private readonly provider: Provider,
    private readonly remote: RemoteJson,
    private readonly verify: VerifySignature,
    private readonly nowMs: () => number,
  ) {
    const methods = provider.token_endpoint_auth_methods_supported;
    this.sendsSecretInForm = methods.includes('client_secret_post') && !methods.includes('client_secret_basic');
  }

  async identity(login: LoginState, code: string): Promise<Identity> {
    const { id_token: idToken, access_token: accessToken } = await this.tokens(login, code);
    if (typeof idToken !== 'string') throw new Error('Token verification failed: the provider sent no id_token');
    const claims = await this.claimsOf(idToken, login);
    const identity = identityOf({ ...claims, ...(await this.userInfo(claims, accessToken)) }, this.config);
    return { ...identity, logoutUrl: logoutUrl(this.config, this.provider, idToken) };
  }

  private async tokens(login: LoginState, code: string): Promise<Record<string, unknown>> {
    const given = { grant_type: 'authorization_code', code, redirect_uri: login.redirectUri };
    const form = login.codeVerifier === '' ? given : { ...given, code_verifier: login.codeVerifier };
    try {
      return await this.exchange(form).catch((error: Error) => {
        if (!isUnknownClient(error)) throw error;
        this.sendsSecretInForm = !this.sendsSecretInForm;
        return this.exchange(form);
      });
    } catch (error) {
      throw new Error(`Provider login failed: Error exchanging oidc code: ${(error as Error).message}`, {
        cause: error,
      });
    }
  }

  /** With the client's name and secret as a header or in the form (RFC 6749, section 2.3.1). */
  private exchange(form: Readonly<Record<string, string>>): Promise<Record<string, unknown>> {
    const { OIDCClientID: id, OIDCClientSecret: secret } = this.config;
    const headers = { 'Content-Type': 'application/x-www-form-urlencoded' };
    const ask = (more: Readonly<Record<string, string>>, fields: Readonly<Record<string, string>>) =>
      this.remote.ask(this.provider.token_endpoint, {
        method: 'POST',
        headers: { ...headers, ...more },
        body: new URLSearchParams({ ...form, ...fields }).toString(),
      });
    if (this.sendsSecretInForm) return ask({}, { client_id: id, client_secret: secret });
    const credentials = [id, secret].map(encodeURIComponent).join(':');
    return ask({ Authorization: `Basic ${Buffer.from(credentials).toString('base64')}` }, {});
  }

  private async claimsOf(idToken: string, login: LoginState): Promise<Claims> {
    const { payload } = await this.verify(idToken);
    const { nonce, ...claims } = JSON.parse(Buffer.from(payload).toString('utf8')) as Claims;
    if (nonce !== login.nonce) throw new Error('Token verification failed: Invalid ID token nonce.');
    checkClaims(claims, { ...JWT, BoundIssuer: this.provider.issuer }, this.nowMs() / 1000);
    checkAudience(claims, [this.config.OIDCClientID], false);
    checkAudience(claims, this.config.BoundAudiences, false);
    return claims;
  }

  /** More claims, if the provider has them. They must be about the same user. */
  private async userInfo({ sub }: Claims, accessToken: unknown): Promise<object> {
    const { userinfo_endpoint: endpoint } = this.provider;
    if (endpoint === '' || typeof accessToken !== 'string') return {};
    const headers = { Authorization: `Bearer ${accessToken}` };
    const info = await this.remote.ask(endpoint, { headers }).catch(() => ({}) as Record<string, unknown>);
    return info.sub === sub ? info : {};
  }
}

/** Not every provider tells how it takes the secret, or does as it tells. */
const isUnknownClient = (error: Error): boolean =>
  error instanceof RemoteError && (error.status === 401 || error.message.includes('invalid_client'));

function checkConfig(config: OidcConfig): void {
  for (const name of ['OIDCDiscoveryURL', 'OIDCClientID', 'OIDCClientSecret', 'AllowedRedirectURIs'] as const)
    if (config[name].length === 0) throw new Error(`'${name}' must be set for type "oidc"`);
  if (config.OIDCLogoutURL !== '' && !isWebPage(config.OIDCLogoutURL))
    throw new Error('Invalid OIDCLogoutURL provided');
  const wrong = config.AllowedRedirectURIs.filter((uri) => !URL.canParse(uri));
  if (wrong.length > 0) throw new Error(`Invalid AllowedRedirectURIs provided: [${wrong.join(' ')}]`);
  checkMappings(config);
}

/** Local programs may listen on any port (RFC 8252, section 7.3). */
export function isAllowedRedirect(uri: string, allowed: readonly string[]): boolean {
  if (allowed.includes(uri)) return true;
  if (!URL.canParse(uri)) return false;
  const given = new URL(uri);
  if (!['localhost', '127.0.0.1', '[::1]'].includes(given.hostname)) return false;
  return allowed.some((one) => {
    const own = new URL(one);
    own.port = given.port;
    return own.href === given.href;
  });
}
