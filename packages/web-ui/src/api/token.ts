import { signal } from '@preact/signals';
import { browserStore, tabStore } from './storage';

const NAME = 'tribune-token';
/** Changes with each sign-out. A token from before it has ended, also in a tab that was asleep. */
const SIGN_OUT = 'tribune-sign-out';

/** The token of this tab, and what is known about it. */
export interface Token {
  readonly secret: string;
  readonly accessor: string;
  /** Its description, or the policies and roles that it has. */
  readonly name: string;
  /** The UI starts in this tenant. Both are absent while namespaces are disabled. */
  readonly partition?: string;
  readonly namespace?: string;
  /** It can be ended by signing out. */
  readonly isFromLogin?: boolean;
  /** Where the session at the identity provider ends. */
  readonly logoutPage?: string;
  /** The browser's last sign-out before the user signed in. */
  readonly after?: string | undefined;
}

export const isSignedOut = ({ after }: Token): boolean => after !== browserStore.get(SIGN_OUT);

/** Only this tab knows it, unless the user wanted it to be remembered. */
function stored(): Token | undefined {
  try {
    const kept = [tabStore, browserStore].map((store) => JSON.parse(store.get(NAME) ?? 'null') as Token | null);
    return kept.find((one) => one && !isSignedOut(one)) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Undefined: anonymous. */
export const token = signal<Token | undefined>(stored());

/** Other tabs keep their tokens. */
export function useToken(given: Token, isRemembered: boolean): void {
  const next = { ...given, after: browserStore.get(SIGN_OUT) };
  const text = JSON.stringify(next);
  tabStore.set(NAME, text);
  if (isRemembered) browserStore.set(NAME, text);
  token.value = next;
}

export const forgetRememberedToken = (): void => void browserStore.set(NAME, undefined);

export function forgetToken(): void {
  tabStore.set(NAME, undefined);
  token.value = undefined;
}

/** The other tabs learn of it from the event `storage`. */
export function forgetTokensOfAllTabs(): void {
  forgetRememberedToken();
  browserStore.set(SIGN_OUT, String(Math.random()));
  forgetToken();
}
