import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import { quoteGo } from '@tribune/http-api';
import { ANY_NAMESPACE, DEFAULT_TENANT, tenant, tenantNameProblem, type Tenant } from '@tribune/tenancy';
import { ArchiveError } from '../archive/archive-error';
import { textOf } from './consul-json';

/** The requests that create and delete tenants are not public, so only a snapshot can be read with its tenants, and a log cannot. */
export const OTHER_TENANTS = 'objects of other namespaces or partitions (import a snapshot file to keep them)';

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
  'Query',
  'Mutation',
  'Source',
  'Destination',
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

function ownMembers(members: PackedMap): PackedMap {
  const nested = members.get('EnterpriseMeta');
  return nested instanceof Map ? (nested as PackedMap) : members;
}

/** Consul Enterprise writes the namespace of an object even if it is `default`. */
export const isOfEnterprise = (members: PackedMap): boolean => textOf(ownMembers(members), 'Namespace') !== '';

/** Returns the tenant that an object names. Its partition defaults to that of the record around it. */
export function tenantIn(value: PackedValue | undefined, outer = DEFAULT_TENANT): Tenant {
  if (!(value instanceof Map)) return tenant(outer.partition);
  const members = ownMembers(value as PackedMap);
  const namespace = textOf(members, 'Namespace');
  return tenant(
    validName('Partition', textOf(members, 'Partition')) || outer.partition,
    namespace === ANY_NAMESPACE ? namespace : validName('Namespace', namespace),
  );
}

export function validName(member: string, name: string): string {
  const problem = name === '' ? undefined : tenantNameProblem(name);
  if (problem !== undefined) throw new ArchiveError(`${member} ${quoteGo(name)} ${problem}`);
  return name;
}
