import { problemOf } from '../../api/problem';
import { call } from '../../api/request';
import { browserStore, tabStore } from '../../api/storage';
import { tenantMembers, type TenantMembers } from '../../api/tenancy';
import { contentPath } from '../../settings';
import { go, placeBefore } from '../../shell/router';
import { keep } from './own-token';

const PENDING = 'tribune-login';
const METHOD = 'tribune-auth-method';

/** What this tab must know when the browser comes back from the identity provider. */
interface Pending {
  readonly method: string;
  /** The tenant of the auth method: the address to which the browser returns has none. */
  readonly tenancy: TenantMembers;
  /** Known only here: nobody else can complete the login. */
  readonly nonce: string;
  readonly isRemembered: boolean;
  /** The page after it. */
  readonly to: string;
}

/** As in Consul: an auth method must allow this address. */
export const redirectAddress = (): string => `${location.origin}${contentPath}oidc/callback`;

/** The last one that was used in this browser. */
export const lastMethod = (): string => browserStore.get(METHOD) ?? '';

/** Leaves this page for that of the identity provider. */
export async function beginLogin(method: string, isRemembered: boolean): Promise<void> {
  const nonce = [...crypto.getRandomValues(new Uint8Array(20))]
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('');
  const body = { AuthMethod: method, RedirectURI: redirectAddress(), ClientNonce: nonce };
  // The token of this tab may have ended: none is needed.
  const { AuthURL } = await call('POST /v1/acl/oidc/auth-url', {}, body, '');
  const pending: Pending = { method, tenancy: tenantMembers(), nonce, isRemembered, to: placeBefore() };
  if (!tabStore.set(PENDING, JSON.stringify(pending)))
    throw new Error('Single sign-on needs to store data for this site, which the browser blocks.');
  browserStore.set(METHOD, method);
  location.assign(AuthURL);
}

/** The identity provider has sent the browser back, with a code or with a refusal. */
export async function completeLogin(query: URLSearchParams): Promise<void> {
  const text = tabStore.get(PENDING);
  tabStore.set(PENDING, undefined);
  const refusal = query.get('error_description') ?? query.get('error');
  if (refusal) throw new Error(`The identity provider refused the login: ${refusal}`);
  if (text === undefined) throw new Error('This login was not started in this tab, or is already complete.');
  const { method, tenancy, nonce, isRemembered, to } = JSON.parse(text) as Pending;
  const given = { State: query.get('state') ?? '', Code: query.get('code') ?? '' };
  const body = { AuthMethod: method, ClientNonce: nonce, ...given, ...tenancy };
  const own = await call('POST /v1/acl/oidc/callback', {}, body, '').catch((error: unknown) => {
    if (problemOf(error).code !== 'no-binding-rule') throw error;
    throw new Error(
      `The identity provider knows you, but no binding rule of the auth method ${method} gives you any permissions. Ask an administrator to add one.`,
      { cause: error },
    );
  });
  keep(own.SecretID, own, isRemembered);
  go(to, 'replace');
}
