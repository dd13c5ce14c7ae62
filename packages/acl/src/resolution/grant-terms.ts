import type { Authorizer } from '../authorizer';
import { createAuthorizer, type AuthorizerOptions } from '../decisions/create-authorizer';
import type { Policy } from '../objects/objects';
import { parseRules } from '../rules/parse-rules';

/** What a client agent needs to decide for a token exactly as the server does. The token itself may read all of it. */
export interface GrantTerms {
  readonly accessor: string;
  /** Milliseconds since the Unix epoch; absent if the token does not expire. */
  readonly expiresMs?: number | undefined;
  readonly policies: readonly Pick<Policy, 'ID' | 'Name' | 'Rules'>[];
  readonly options: AuthorizerOptions;
}

/** Equal terms have equal texts. */
export function encodeTerms({ accessor, expiresMs, policies, options }: GrantTerms): string {
  const { defaultPolicy, enableKeyListPolicy, servicesConfigureEnvoy } = options;
  return JSON.stringify({
    accessor,
    expiresMs: expiresMs === Infinity ? undefined : expiresMs,
    policies: policies.map(({ ID, Name, Rules }) => ({ ID, Name, Rules })),
    options: { defaultPolicy, enableKeyListPolicy, servicesConfigureEnvoy },
  });
}

export interface DecodedTerms {
  readonly accessor: string;
  readonly expiresMs: number;
  readonly authorizer: Authorizer;
}

/** Throws for rules that this version does not know. */
export function decodeTerms(text: string): DecodedTerms {
  const { accessor, expiresMs = Infinity, policies, options } = JSON.parse(text) as GrantTerms;
  const parsed = policies.map(({ ID, Name, Rules }) => ({
    id: ID,
    name: Name,
    rules: parseRules(Rules, { allowsRepeated: true }),
  }));
  return { accessor, expiresMs, authorizer: createAuthorizer(parsed, options) };
}
