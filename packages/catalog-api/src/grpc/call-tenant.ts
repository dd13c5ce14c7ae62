import type { Caller } from '@tribune/pipeline';
import { ApiError, checkTenantName, unmarked } from '@tribune/protocol';
import {
  ANY_NAMESPACE,
  isDefaultTenant,
  NO_NAME,
  qualify,
  tenant,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';

/** Resolves the tenant of an application's call. Few calls allow the namespace `*`. */
export type CallTenant = (allowsAny?: boolean) => Tenant;

/** Returns undefined if the call needs no translation: while tenants are off, the names of an application are the stored ones. */
export function callTenant(named: Partial<Tenant>, hasTenants: boolean, caller: Caller): CallTenant | undefined {
  if (!hasTenants) return isDefaultTenant(tenant(named.partition, named.namespace)) ? undefined : refuse;
  return (allowsAny = false) => {
    const chosen = tenant(named.partition || caller.tenant.partition, named.namespace || caller.tenant.namespace);
    checkTenantName('partition', chosen.partition);
    if (!allowsAny || chosen.namespace !== ANY_NAMESPACE) checkTenantName('namespace', chosen.namespace);
    return chosen;
  };
}

function refuse(): never {
  throw new ApiError(
    { code: 'FAILED_PRECONDITION' },
    'namespaces and admin partitions are not enabled in this datacenter',
  );
}

/** Returns the stored form of a name. An empty one stays empty, so that the API reports it as missing. */
export const storedName = (of: Tenant, field: string, name: string): StoredName =>
  name ? qualify(of, unmarked(field, name)) : NO_NAME;
