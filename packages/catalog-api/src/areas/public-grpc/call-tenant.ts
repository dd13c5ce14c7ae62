import type { Caller } from '@tribune/pipeline';
import { ApiError, invalidArgument } from '@tribune/protocol';
import {
  ANY_NAMESPACE,
  isDefaultTenant,
  isQualified,
  qualify,
  tenant,
  tenantNameProblem,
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
    checkName('partition', chosen.partition);
    if (!allowsAny || chosen.namespace !== ANY_NAMESPACE) checkName('namespace', chosen.namespace);
    return chosen;
  };
}

function refuse(): never {
  throw new ApiError(
    { code: 'FAILED_PRECONDITION' },
    'namespaces and admin partitions are not enabled in this datacenter',
  );
}

function checkName(part: keyof Tenant, name: string): void {
  const problem = tenantNameProblem(name);
  if (problem !== undefined) throw invalidArgument(part, problem);
}

/** Throws for a name that would pose as a name of another tenant. */
export function unmarked(field: string, name = ''): string {
  if (isQualified(name)) throw invalidArgument(field, 'must not begin with the control character U+001F');
  return name;
}

/** Returns the stored form of a name. An empty one stays empty, so that the API reports it as missing. */
export const storedName = (of: Tenant, field: string, name: string): StoredName =>
  name && qualify(of, unmarked(field, name));
