import type { AddressGuard } from '@tribune/platform';
import { RemoteJson } from '@tribune/platform/remote-json';
import { identityOf } from './claims';
import { CodeFlow, isWebPage } from './code-flow';
import type { Identity, Verifier } from './identity';
import { byKeySet, discover } from './jwt-keys';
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
  const flow = new CodeFlow(config, provider, remote);
  return {
    ...claimFields(config),
    redirects: config.AllowedRedirectURIs,
    usesPkce: config.OIDCClientUsePKCE,
    verify: () => Promise.reject(new Error(NO_LOGIN_BY_TOKEN)),
    pageFor: (login, state) => flow.loginPage(login, state),
    async complete(login, code) {
      const { idToken, accessToken } = await flow.tokens(login, code);
      const { payload } = await verify(idToken);
      const { nonce, ...claims } = JSON.parse(Buffer.from(payload).toString('utf8')) as Claims;
      if (nonce !== login.nonce) throw new Error('Token verification failed: Invalid ID token nonce.');
      checkClaims(claims, { ...JWT, BoundIssuer: provider.issuer }, nowMs() / 1000);
      checkAudience(claims, [config.OIDCClientID], false);
      checkAudience(claims, config.BoundAudiences, false);
      const identity = identityOf({ ...claims, ...(await flow.userInfo(accessToken, String(claims.sub))) }, config);
      return { ...identity, logoutUrl: flow.logoutPage(idToken) };
    },
  };
}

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
