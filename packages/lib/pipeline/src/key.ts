import type { Operation } from './operation';
import type { GrantedRead } from './read';
import { sharedKey, type Sharers } from './shared-key';

/**
 * Says who may share a response.
 *
 * - A granted read is shared within its tenant by all tokens with the same rules, unless it has a canary value.
 * - `tenant` is for what is the same for all tokens of a tenant.
 * - `token` and `client` are for forwarded requests, whose token this agent has not checked. A `client` also has the same origin.
 */
export type Audience = GrantedRead | 'tenant' | 'token' | 'client';

/** Returns the key under which a response is cached or shared. `variant` is whatever else its holder must tell apart. */
export const keyOf = (operation: Operation, audience: Audience, variant = ''): string =>
  sharedKey(sharersOf(operation, audience), `${variant.length}:${variant}${operation.subject}`);

function sharersOf(operation: Operation, audience: Audience): Sharers {
  const { token, origin } = operation.caller;
  if (audience === 'token') return { token };
  if (audience === 'client') return { token, origin };
  if (audience === 'tenant') return { tenant: operation.tenant };
  const { query, grant, hasCanary } = audience;
  const tenant = query.tenant ?? operation.tenant;
  const rules = query.access.isFiltered ? grant.authorizer : undefined;
  return hasCanary ? { tenant, rules, token: grant.accessor, origin } : { tenant, rules };
}
