import type { Operation } from './operation';
import { isFiltered, type GrantedRead } from './read';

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
  `${audienceOf(operation, audience)}\n${variant.length}:${variant}${operation.subject}`;

function audienceOf(operation: Operation, audience: Audience): string {
  if (audience === 'token') return JSON.stringify(operation.caller.token);
  if (audience === 'client') return clientOf(operation, operation.caller.token);
  const { partition, namespace } = (audience !== 'tenant' && audience.query.tenant) || operation.tenant;
  if (audience === 'tenant') return `${partition}/${namespace}`;
  const { accessor, authorizer } = audience.grant;
  const rules = isFiltered(audience) ? authorizer.id : '';
  return `${partition}/${namespace} ${rules}${audience.hasCanary ? clientOf(operation, accessor) : ''}`;
}

const clientOf = ({ caller: { origin } }: Operation, token: string): string =>
  JSON.stringify([token, origin.node, origin.address]);
