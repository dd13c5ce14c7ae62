import { badRequest } from '@tribune/platform/http-error';
import { DEFAULT_NAME, type StoredName, type Tenant } from '@tribune/tenancy';
import type { Call } from './call';
import type { CatalogApiOptions } from '../wiring/options';
import { namedTenant } from './request-tenant';
import type { NamedTenant } from '../core/calls/named-tenant';

/** Returns the tenant of a request about the agent's own services and checks, whose partition is always that of the agent. */
export function localTenant(
  call: Call,
  { partition = DEFAULT_NAME }: Pick<CatalogApiOptions, 'partition'>,
  body: NamedTenant = {},
): Tenant {
  if (!call.hasTenants) return call.tenant;
  const named = body.partition || namedTenant(call.reach, call.headers, call.query).partition;
  const tenant = call.tenantWith({ partition: named || partition, namespace: body.namespace });
  if (tenant.partition === partition) return tenant;
  throw badRequest(
    `request targets partition "${tenant.partition}" which does not match agent partition "${partition}"`,
  );
}

/** Returns the stored form of the ID or name in the path of such a request. */
export const storedTail = (call: Call, agent: Pick<CatalogApiOptions, 'partition'>): StoredName =>
  call.qualify(call.tail, localTenant(call, agent));
