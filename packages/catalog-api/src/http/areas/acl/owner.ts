import type { Owned } from '@tribune/acl';
import type { Tenant } from '@tribune/tenancy';
import type { Call } from '../../call';

/** Returns the tenant of the object that a request writes. Its body takes precedence over its parameters. */
export const ownerIn = (call: Call, { Partition, Namespace }: Owned): Tenant =>
  call.tenantWith({ partition: Partition, namespace: Namespace });

/** Returns Consul's text for a missing object. Clients recognize it by its end. */
export const missing = (call: Pick<Call, 'hasTenants' | 'tenant'>, noun: string): string =>
  call.hasTenants
    ? `${noun} not found in namespace ${call.tenant.namespace}: ACL not found`
    : `${noun === 'token' ? noun : `Requested ${noun}`} does not exist: ACL not found`;
