import { may, requirementOf, RESOURCES, type Authorizer, type Permission, type Resource } from '@tribune/acl';
import { quoteGo } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';
import type { StoredName } from '@tribune/tenancy';

const PERMISSIONS: readonly Permission[] = ['read', 'write'];
/** For all keys below a prefix. Consul has only `write-prefix`. */
const TREES: ReadonlyMap<string, Permission> = new Map([
  ['read-prefix', 'read'],
  ['write-prefix', 'write'],
]);

export function resourceNamed(name: string, hasTenants: boolean): Resource {
  const resource = RESOURCES.find((one) => one === name && (hasTenants || one !== 'namespace'));
  if (!resource) throw badRequest(`Invalid ACL resource requested: ${quoteGo(name)}`);
  return resource;
}

export function permissionNamed(name: string, resource: Resource): Permission {
  const known = resource === 'key' ? [...PERMISSIONS, 'list' as const] : PERMISSIONS;
  const permission = known.find((one) => one === name.toLowerCase());
  if (!permission) throw badRequest(`Invalid access level for ${resource} resource: ${name}`);
  return permission;
}

/** Whether a request of `/v1/internal/acl/authorize` is allowed. */
export function decide(authorizer: Authorizer, resource: Resource, name: StoredName, access: string): boolean {
  const tree = TREES.get(access.toLowerCase());
  if (resource === 'key' && tree) return authorizer.allowsKeyTree(name, tree);
  return may(authorizer, requirementOf(resource, permissionNamed(access, resource), name));
}
