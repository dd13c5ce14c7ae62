import { createHash } from 'node:crypto';
import type * as OpenId from 'openid-client' with { 'resolution-mode': 'import' };
import { RemoteError, type RemoteJson } from '@tribune/platform/remote-json';
import type { Provider } from './jwt-keys';
import type { LoginState } from './login-state';
import type { OidcConfig } from './method-config';

/** It loads with the first auth method of this type. */
const openId = (): typeof OpenId => require('openid-client') as typeof OpenId;

export const isWebPage = (url: string): boolean => URL.canParse(url) && /^https?:$/.test(new URL(url).protocol);

/** The requests and pages of OpenID Connect's authorization code flow. */
export class CodeFlow {
  private readonly client: OpenId.Configuration;
  private sendsSecretInForm: boolean;

  constructor(
    private readonly config: OidcConfig,
    provider: Provider,
    remote: RemoteJson,
  ) {
    const { allowInsecureRequests, Configuration, customFetch } = openId();
    const { token_endpoint_auth_methods_supported: methods, ...endpoints } = provider;
    this.sendsSecretInForm = methods.includes('client_secret_post') && !methods.includes('client_secret_basic');
    const server = {
      ...endpoints,
      end_session_endpoint: config.OIDCLogoutURL || provider.end_session_endpoint,
    };
    this.client = new Configuration(server, config.OIDCClientID, {}, (...call) => this.authenticate(...call));
    // As in Consul, the operator may choose a provider without TLS.
    allowInsecureRequests(this.client);
    const send: OpenId.CustomFetch = async (url, { method, headers, body }) => {
      if (method === 'GET') return Response.json(await remote.ask(url, { headers }));
      const form = (body as URLSearchParams).toString();
      return Response.json(usedTokens(await remote.ask(url, { method: 'POST', headers, body: form })));
    };
    Object.assign(this.client, { [customFetch]: send });
  }

  loginPage({ redirectUri, nonce, codeVerifier }: LoginState, state: string): string {
    const { OIDCScopes, OIDCACRValues } = this.config;
    const challenge = createHash('sha256').update(codeVerifier).digest('base64url');
    return openId().buildAuthorizationUrl(this.client, {
      redirect_uri: redirectUri,
      scope: [...new Set(['openid', ...OIDCScopes])].join(' '),
      state,
      nonce,
      ...(OIDCACRValues.length > 0 && { acr_values: OIDCACRValues.join(' ') }),
      ...(codeVerifier !== '' && { code_challenge: challenge, code_challenge_method: 'S256' }),
    }).href;
  }

  /** The session at the provider ends when a browser opens this page. */
  logoutPage(idToken: string): string | undefined {
    if (!isWebPage(this.client.serverMetadata().end_session_endpoint ?? '')) return undefined;
    const [back] = this.config.OIDCPostLogoutRedirectURIs;
    const parameters = { id_token_hint: idToken, ...(back && { post_logout_redirect_uri: back }) };
    return openId().buildEndSessionUrl(this.client, parameters).href;
  }

  async tokens(login: LoginState, code: string): Promise<{ readonly idToken: string; readonly accessToken: string }> {
    const { redirectUri, codeVerifier } = login;
    const form = { code, redirect_uri: redirectUri, ...(codeVerifier !== '' && { code_verifier: codeVerifier }) };
    // `authorizationCodeGrant` would drop the query of the redirect URI.
    const exchange = (): Promise<OpenId.TokenEndpointResponse> =>
      openId().genericGrantRequest(this.client, 'authorization_code', form);
    const { unverified: idToken, access_token: accessToken } = await exchange()
      .catch((error: Error) => {
        if (!isUnknownClient(causeOf(error))) throw error;
        this.sendsSecretInForm = !this.sendsSecretInForm;
        return exchange();
      })
      .catch((error: Error) => {
        throw new Error(`Provider login failed: Error exchanging oidc code: ${causeOf(error).message}`, {
          cause: error,
        });
      });
    if (typeof idToken !== 'string') throw new Error('Token verification failed: the provider sent no id_token');
    return { idToken, accessToken };
  }

  /** Returns more claims, if the provider has them about the same user. */
  userInfo(accessToken: string, subject: string): Promise<object> {
    return openId()
      .fetchUserInfo(this.client, accessToken, subject)
      .catch(() => ({}));
  }

  /** The library's header would also escape `-`, `_` and `.`, which some providers do not undo. Consul's does not. */
  private authenticate(...[server, client, form, headers]: Parameters<OpenId.ClientAuth>): void {
    const { OIDCClientID: id, OIDCClientSecret: secret } = this.config;
    if (this.sendsSecretInForm) return openId().ClientSecretPost(secret)(server, client, form, headers);
    headers.set('authorization', `Basic ${btoa([id, secret].map(encodeURIComponent).join(':'))}`);
  }
}

/**
 * The library refuses members that Consul ignores, such as an empty `refresh_token`, so it gets only those that are used. The ID token
 * passes it unseen, because Consul's rules for claims apply.
 */
const usedTokens = ({ id_token, access_token }: Readonly<Record<string, unknown>>): object => ({
  token_type: 'bearer',
  access_token: access_token || 'none',
  unverified: id_token,
});

/** The library's own messages are general. */
const causeOf = (error: Error): Error => (error.cause instanceof Error ? error.cause : error);

/** Not every provider tells how it takes the secret, or does as it tells. */
const isUnknownClient = (error: Error): boolean =>
  error instanceof RemoteError && (error.status === 401 || error.message.includes('invalid_client'));
