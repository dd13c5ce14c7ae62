import { randomBytes } from 'node:crypto';
import type { AuthMethod } from '@tribune/acl';
import { parseInterpolation } from '@tribune/formats/interpolation';

type Named = Pick<AuthMethod, 'Name' | 'Type' | 'TokenNameFormat'>;

/** The name of a token that a login creates, with a random number behind it, because names are unique. */
export const tokenName = (method: Named, names: readonly string[], claims: ReadonlyMap<string, string>): string =>
  `${completed(method, names, claims)}-${randomBytes(8).readBigUInt64BE()}`;

/** What is wrong with the format, if the identities of the method have these variables. */
export function formatProblem(method: Named, variables: readonly string[]): string | undefined {
  try {
    completed(method, variables, new Map());
    return undefined;
  } catch (error) {
    return `Failed to validate token-format-name: failed to generate ACL token name: ${(error as Error).message}`;
  }
}

/** A claim that an identity lacks is empty. */
function completed(
  { Name, Type, TokenNameFormat }: Named,
  names: readonly string[],
  claims: ReadonlyMap<string, string>,
): string {
  const variables = new Map<string, string>([
    ...names.map((name) => [name, ''] as const),
    ...claims,
    ['auth_method_type', Type],
    ['auth_method_name', Name],
  ]);
  return parseInterpolation(TokenNameFormat)({ variables, match: () => '' });
}
