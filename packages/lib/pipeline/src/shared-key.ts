import type { Authorizer } from '@tribune/acl';
import type { Tenant } from '@tribune/tenancy';

/** What callers must have in common to share a result. A part that is left out can differ. */
export interface Sharers {
  /** A subject that is a stored name needs none. */
  readonly tenant?: Tenant | undefined;
  /** The rules that have filtered the result. */
  readonly rules?: Pick<Authorizer, 'id' | 'isUnlimited'> | undefined;
  /** The secret or the accessor of a token. */
  readonly token?: string | undefined;
  /** The agent that was asked, and its client. */
  readonly origin?: { readonly node: string; readonly address: string } | undefined;
}

/** Every cache and sharing key has this form. `keyOf` finds the sharers of an operation; watches and DNS outlast theirs. */
export function sharedKey({ tenant, rules, token, origin }: Sharers, subject = ''): string {
  const place = tenant ? `${tenant.partition}/${tenant.namespace}` : '';
  const client = token === undefined && !origin ? '' : JSON.stringify([token, origin?.node, origin?.address]);
  return `${place} ${!rules || rules.isUnlimited ? '' : rules.id}${client}\n${subject}`;
}
