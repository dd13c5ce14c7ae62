import { tenantOf, type StoredName, type Tenant } from '@tribune/tenancy';
import type { Authorizer } from '../authorizer';

/**
 * The permission that a token lacks for some of the rows that a list could have. With `; all`, it can see none. Only the rules
 * decide, so it reveals nothing about the rows, and a client agent finds the same as a server.
 */
export type MissingPermission = `${'key' | 'node' | 'service'}:read${'' | '; all'}` | undefined;

function missingIn(rules: Authorizer, resource: 'node' | 'service', tenant: Tenant): MissingPermission {
  if (rules.allowsAll(resource, 'read', tenant)) return undefined;
  return rules.allowsAny(resource, 'read', tenant) ? `${resource}:read` : `${resource}:read; all`;
}

export const missingFor = {
  key: (rules: Authorizer, key: StoredName): MissingPermission =>
    rules.allows('key', 'read', key) ? undefined : 'key:read; all',
  keys: (rules: Authorizer, prefix: StoredName): MissingPermission =>
    rules.allowsKeyTree(prefix, 'read') ? undefined : 'key:read',
  node: (rules: Authorizer, node: StoredName): MissingPermission =>
    rules.allows('node', 'read', node) ? undefined : 'node:read; all',
  nodes: (rules: Authorizer, tenant: Tenant): MissingPermission => missingIn(rules, 'node', tenant),
  /** Services are found through their instances, which also need the permission for their nodes. */
  services(rules: Authorizer, tenant: Tenant): MissingPermission {
    const [nodes, services] = [missingIn(rules, 'node', tenant), missingIn(rules, 'service', tenant)];
    return nodes === 'node:read; all' ? nodes : (services ?? nodes);
  },
  /** The services on a node. The node itself stays visible without them. */
  onNodes: (rules: Authorizer, tenant: Tenant): MissingPermission =>
    rules.allowsAll('service', 'read', tenant) ? undefined : 'service:read',
  instances: (rules: Authorizer, service: StoredName): MissingPermission =>
    rules.allows('service', 'read', service) ? missingIn(rules, 'node', tenantOf(service)) : 'service:read; all',
} as const;
