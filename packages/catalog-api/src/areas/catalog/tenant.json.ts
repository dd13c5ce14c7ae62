import { showsTenants, tenantOf } from '@tribune/http-api';

/** Returns the members that name the tenant of a stored name. There are none while tenants are off. */
export function tenantJson(name: string): { readonly Partition?: string; readonly Namespace?: string } {
  if (!showsTenants()) return {};
  const { partition, namespace } = tenantOf(name);
  return { Partition: partition, Namespace: namespace };
}
