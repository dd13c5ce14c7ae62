import type { JwtProvider, Permission } from '@tribune/config-entry';
import type { Message } from '../message';
import { headerMatch, methodMatch, stringMatch, type HeaderCondition } from '../route/string-match';
import { tokenConditions } from './jwt-conditions';

const ANY: Message = { any: true };

/** Requests that a permission decides about: those that it describes, without those of the earlier ones. */
export function requestsOf(
  permissions: readonly Permission[],
  place: number,
  providers: readonly JwtProvider[],
): Message {
  const earlier = permissions.slice(0, place).reverse();
  const described = allOf([
    describedBy(permissions[place]!),
    ...earlier.map((permission) => ({ notRule: describedBy(permission) })),
  ]);
  const tokens = tokenConditions(permissions[place]!.JWT, providers);
  return tokens.length === 0 ? described : allOf([described, anyOfTokens(tokens)]);
}

/** Requests with one of these tokens: see {@link tokenConditions}. */
export const anyOfTokens = (tokens: readonly (readonly Message[])[]): Message =>
  anyOf(tokens.map(([issuer, ...claims]) => allOf([issuer!, allOf(claims)])));

function describedBy({ Action, HTTP }: Permission): Message {
  if (!HTTP) return ANY;
  const { PathExact, PathPrefix, PathRegex, Header, Methods } = HTTP;
  const path = PathExact
    ? { exact: PathExact }
    : PathPrefix
      ? { prefix: PathPrefix }
      : PathRegex && { safeRegex: { regex: PathRegex } };
  return allOf([
    ...(path ? [{ urlPath: { path } }] : []),
    ...(Header ?? []).map((header) => headerRule(header, Action)),
    ...(Methods?.length ? [{ header: methodMatch(Methods) }] : []),
  ]);
}

/** For Envoy, a missing header matches no value, not even an inverted one. Leaving a header out must not escape a denial. */
const headerRule = (header: HeaderCondition, action: string): Message =>
  action === 'deny' && header.Invert && stringMatch(header)
    ? { notRule: { header: headerMatch({ ...header, Invert: false }) } }
    : { header: headerMatch(header) };

const allOf = (rules: readonly Message[]): Message =>
  rules.length === 0 ? ANY : rules.length === 1 ? rules[0]! : { andRules: { rules } };

const anyOf = (rules: readonly Message[]): Message => (rules.length === 1 ? rules[0]! : { orRules: { rules } });
