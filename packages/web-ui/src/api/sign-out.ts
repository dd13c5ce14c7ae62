import { call } from './request';
import { forgetToken, forgetTokensOfAllTabs, isSignedOut, token, type Token } from './token';

/** No tab of this browser has a token afterwards. One that a login has created ends, and with it the session at the identity provider. */
export async function signOut(): Promise<void> {
  const before = token.peek();
  forgetTokensOfAllTabs();
  await endLogin(before);
  if (before?.logoutPage) location.assign(before.logoutPage);
}

/** Signs this tab out when another one does. A page that returns from the browser's cache has missed the event. */
export function followSignOut(): void {
  const check = (): void => {
    const own = token.peek();
    if (!own || !isSignedOut(own)) return;
    forgetToken();
    void endLogin(own);
  };
  addEventListener('storage', check);
  addEventListener('pageshow', check);
}

async function endLogin(ended: Token | undefined): Promise<void> {
  // It may have ended by itself, or in another tab.
  if (ended?.isFromLogin) await call('POST /v1/acl/logout', {}, undefined, ended.secret).catch(() => undefined);
}
