import type { Tenant } from '@tribune/tenancy';

/** The members that name the tenant of an object in a response. There are none while tenants are off. */
export const tenantJson = (
  { partition, namespace }: Tenant,
  hasTenants: boolean,
): { Partition?: string; Namespace?: string } => (hasTenants ? { Partition: partition, Namespace: namespace } : {});
