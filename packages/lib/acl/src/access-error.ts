import { CodedError } from '@tribune/platform';
import type { ErrorCode } from '@tribune/platform/http-error';
import { localName, tenantOf } from '@tribune/tenancy';
import type { Requirement } from './authorizer';
import { lackOf } from './denials/lack';
import type { Grant } from './grant';
import { ANONYMOUS_ACCESSOR } from './kinds';
import { LEVELS } from './rules/reach';

export type AccessErrorDetail =
  /** The token does not exist, or has expired. */
  | { readonly code: 'UNKNOWN_TOKEN' }
  | { readonly code: 'DENIED' }
  /** Only for requests that manage access control. */
  | { readonly code: 'DISABLED' };

/** A request is refused. The texts are Consul's. */
export class AccessError extends CodedError<AccessErrorDetail & { readonly errorCode?: ErrorCode }> {}

export function unknownToken(isBootstrapped = true): AccessError {
  const hint = isBootstrapped
    ? ''
    : 'ACL system must be bootstrapped before making any requests that require authorization: ';
  return new AccessError({ code: 'UNKNOWN_TOKEN' }, `${hint}ACL not found`);
}

/** Without a resource, for rules that no permission satisfies, or whose object must stay unknown. */
export const forbidden = (reason?: string): AccessError =>
  new AccessError({ code: 'DENIED' }, reason === undefined ? 'Permission denied' : `Permission denied: ${reason}`);

/** Notes the denial, and returns its error. That names the token by its accessor, never by its secret. */
export function denied(
  grant: Pick<Grant, 'accessor' | 'hasTenants' | 'noteLacks'>,
  requirement: Requirement,
  { isPrefix = false } = {},
): AccessError {
  grant.noteLacks?.([lackOf(requirement, { isPrefix })]);
  const { accessor, hasTenants } = grant;
  const { resource, permission, name } = requirement;
  const isAnonymous = accessor === ANONYMOUS_ACCESSOR;
  const who = isAnonymous ? 'anonymous token' : `token with AccessorID '${accessor}'`;
  const where = hasTenants ? `${onName(localName(name))}${inTenant(requirement)}` : onName(name);
  const hint = isAnonymous ? '. The anonymous token is used implicitly when a request does not specify a token.' : '';
  return new AccessError(
    { code: 'DENIED' },
    `Permission denied: ${who} lacks permission '${resource}:${permission}'${where}${hint}`,
  );
}

const onName = (name: string): string => (name === '' ? '' : ` on ${JSON.stringify(name)}`);

function inTenant({ resource, name }: Requirement): string {
  const { partition, namespace } = tenantOf(name);
  return LEVELS[resource] === 'cluster' ? '' : ` in partition "${partition}" in namespace "${namespace}"`;
}
