import { NO_NAME } from '@tribune/tenancy';
import type { Authorizer } from '../authorizer';
import type { Grant } from '../grant';

/** A token with exactly these permissions: `key:write app/color`, `operator:read`. Nothing is a prefix. */
export function grantOf(...permissions: readonly string[]): Grant {
  const has = new Set(permissions);
  const authorizer: Authorizer = {
    id: permissions.join(),
    isUnlimited: false,
    allows: (resource, permission, name = NO_NAME) => has.has(`${resource}:${permission} ${name}`.trim()),
    allowsAll: () => false,
    allowsAny: (resource, permission) => permissions.some((each) => each.startsWith(`${resource}:${permission}`)),
    allowsKeyTree: (prefix) => has.has(`key-tree:write ${prefix}`),
    explain: () => ({ isAllowed: false }),
  };
  return { accessor: 'a1', authorizer, isCurrent: true };
}
