import type { Authorizer } from '../authorizer';
import type { Grant } from '../grant';

const ACCESSOR = 'dns-gateway';
const allows = (resource: string, permission: string): boolean => resource === 'operator' && permission === 'read';

const authorizer: Authorizer = {
  id: ACCESSOR,
  isUnlimited: false,
  allows,
  allowsAll: allows,
  allowsAny: allows,
  allowsKeyTree: () => false,
  explain: ({ resource, permission }) => ({ isAllowed: allows(resource, permission) }),
};

/** A DNS gateway applies the rate limits itself, so the feed that it opens with `pieces.dns-gateway.token` has `operator:read`. */
export const GATEWAY_GRANT: Grant = { accessor: ACCESSOR, authorizer, isCurrent: true };
