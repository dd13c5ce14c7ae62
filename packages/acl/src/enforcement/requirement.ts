import { localName, qualify, type Tenant } from '@tribune/tenancy';
import type { Requirement, Resource } from '../authorizer';

export const read = (resource: Resource, name = ''): Requirement => ({ resource, permission: 'read', name });
export const write = (resource: Resource, name = ''): Requirement => ({ resource, permission: 'write', name });

/** Rules about sessions name a node, but hold for the tenant of the session. This returns the name to ask for. */
export const sessionName = ({
  node,
  tenant,
}: {
  readonly node: string;
  readonly tenant?: Tenant | undefined;
}): string => (tenant ? qualify(tenant, localName(node)) : node);
