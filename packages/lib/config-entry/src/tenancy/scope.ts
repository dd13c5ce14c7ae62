import { quoteGo } from '@tribune/http-api';
import { ANY_NAMESPACE, DEFAULT_NAME, inPartition, qualify, type StoredName, type Tenant } from '@tribune/tenancy';
import type { Kind } from '../kind';

/** Returns the stored name of an entry. Kinds that hold for a whole partition ignore the namespace. */
export const storedEntryName = ({ scope }: Pick<Kind, 'scope'>, tenant: Tenant, name: string): StoredName =>
  scope ? inPartition(tenant.partition, name) : qualify(tenant, name);

/** Returns the tenants whose entries of this kind a list in `tenant` has. */
export const listedScope = ({ scope }: Pick<Kind, 'scope'>, tenant: Tenant): Tenant =>
  scope ? { partition: tenant.partition, namespace: ANY_NAMESPACE } : tenant;

/** Says why an entry of this kind cannot be in the tenant. */
export function scopeProblem({ kind, scope }: Kind, { partition, namespace }: Tenant): string | undefined {
  if (scope === 'cluster' && partition !== DEFAULT_NAME)
    return `${kind} config entries exist only in the partition ${quoteGo(DEFAULT_NAME)}`;
  if (namespace === ANY_NAMESPACE && scope === undefined && kind !== 'service-intentions')
    return 'Cannot use a wildcard namespace with this endpoint';
  return undefined;
}
