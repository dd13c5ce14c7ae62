import { quoteGo, type jwtRequirement, type permission, type ValueOf } from '@tribune/http-api';
import { listOf } from '../kind';
import { methodsProblem } from './protocol';

export const jwtProblem = (requirement: JwtRequirement | null | undefined): string | undefined =>
  listOf((requirement?.Providers ?? []).filter(({ Name }) => Name === '').map(() => 'JWT provider name is required'));

export type Permission = ValueOf<typeof permission>;
export type JwtRequirement = ValueOf<typeof jwtRequirement>;

/** What is wrong, without {@link jwtProblem}. The text continues the place of the permission. */
export function permissionProblem({ Action, HTTP }: Permission): string | undefined {
  if (Action !== 'allow' && Action !== 'deny') return ".Action must be set to 'allow' or 'deny'";
  if (!HTTP) return '.HTTP is required';
  const problem = pathProblem(HTTP) ?? headersProblem(HTTP.Header ?? []);
  if (problem !== undefined) return `.HTTP${problem}`;
  const badMethods = methodsProblem(HTTP.Methods ?? []);
  if (badMethods !== undefined) return `.HTTP.${badMethods}`;
  return isEmpty(HTTP) ? '.HTTP should not be empty' : undefined;
}

type HttpPermission = NonNullable<Permission['HTTP']>;

function pathProblem(http: HttpPermission): string | undefined {
  for (const name of ['PathExact', 'PathPrefix'] as const)
    if (http[name] !== '' && !http[name].startsWith('/'))
      return `.${name} doesn't start with '/': ${quoteGo(http[name])}`;
  const { PathExact, PathPrefix, PathRegex } = http;
  return [PathExact, PathPrefix, PathRegex].filter(Boolean).length > 1
    ? ' should only contain at most one of PathExact, PathPrefix, or PathRegex'
    : undefined;
}

function headersProblem(headers: NonNullable<HttpPermission['Header']>): string | undefined {
  for (const [index, one] of headers.entries()) {
    const { Name, Present, Exact, Prefix, Suffix, Contains, Regex, IgnoreCase } = one;
    if (Name === '') return `.Header[${index}] missing required Name field`;
    if ([Present, Exact, Prefix, Suffix, Contains, Regex].filter(Boolean).length !== 1)
      return `.Header[${index}] should only contain one of Present, Exact, Prefix, Suffix, Contains, or Regex`;
    if (IgnoreCase && (Present || Regex !== ''))
      return `.Header[${index}] should set one of Exact, Prefix, Suffix, or Contains when using IgnoreCase`;
  }
  return undefined;
}

const isEmpty = (http: HttpPermission): boolean =>
  Object.values(http).every((value) => value === null || value.length === 0);
