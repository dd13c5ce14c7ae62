import { signal } from '@preact/signals';

const NAME = 'tribune-token';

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
}

/** Only this tab knows it, unless the user wanted it to be remembered. */
function stored(): Token | undefined {
  try {
    const text = sessionStorage.getItem(NAME) ?? localStorage.getItem(NAME);
    return text === null ? undefined : (JSON.parse(text) as Token);
  } catch {
    return undefined;
  }
}

/** Undefined: anonymous. */
export const token = signal<Token | undefined>(stored());

export function useToken(next: Token, isRemembered: boolean): void {
  const text = JSON.stringify(next);
  sessionStorage.setItem(NAME, text);
  if (isRemembered) localStorage.setItem(NAME, text);
  token.value = next;
}

export function forgetToken(): void {
  sessionStorage.removeItem(NAME);
  localStorage.removeItem(NAME);
  token.value = undefined;
}
