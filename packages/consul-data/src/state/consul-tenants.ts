import type { PackedMap, PackedValue } from '@tribune/platform/msgpack';

/** Tribune has one namespace and one partition. Rows of others would overwrite each other, and their ACLs would apply to everything. */
export const OTHER_TENANTS = 'objects of other namespaces or partitions';

/** Requests and records hold objects that have a tenant of their own under these members. */
const PARTS = [
  'EnterpriseMeta',
  'Service',
  'ServiceName',
  'Check',
  'Checks',
  'DirEnt',
  'Session',
  'Ops',
  'KV',
  'Node',
  'Tokens',
  'Policies',
  'Roles',
  'BindingRules',
  'AuthMethods',
];

const isOther = (name: PackedValue | undefined): boolean =>
  Buffer.isBuffer(name) && name.length > 0 && name.toString().toLowerCase() !== 'default';

/** Whether a record or a request of Consul Enterprise names a namespace or partition other than `default`. */
export function isOfOtherTenant(value: PackedValue | undefined): boolean {
  if (Array.isArray(value)) return (value as readonly PackedValue[]).some(isOfOtherTenant);
  if (!(value instanceof Map)) return false;
  const members = value as PackedMap;
  if (isOther(members.get('Namespace')) || isOther(members.get('Partition'))) return true;
  return PARTS.some((part) => isOfOtherTenant(members.get(part)));
}
