import { ACL_KINDS } from '@tribune/model';
import { type EntryRow } from '@tribune/state-store';
import { DEFAULT_TENANT, isDefaultTenant, isWithin, tenant, tenantOf, type Tenant } from '@tribune/tenancy';
import { parsed, type Owned } from './objects';

/** These entries are found by an id, so their tenant is in their JSON. */
const FOUND_BY_ID: readonly string[] = [ACL_KINDS.token, ACL_KINDS.bindingRule, ACL_KINDS.role, ACL_KINDS.policy];

const NAMES_TENANT = /"(?:Namespace|Partition)":/;

export const ownerOf = ({ Partition, Namespace }: Owned): Tenant =>
  Partition || Namespace ? tenant(Partition, Namespace) : DEFAULT_TENANT;

/** Returns the members that an object of this tenant is stored with. */
export const ownedBy = (owner: Tenant = DEFAULT_TENANT): Owned =>
  isDefaultTenant(owner) ? {} : { Partition: owner.partition, Namespace: owner.namespace };

/** Returns the members that responses have. Records print them only with tenants. */
export function shownOwner(object: Owned): { readonly Partition: string; readonly Namespace: string } {
  const { partition, namespace } = ownerOf(object);
  return { Partition: partition, Namespace: namespace };
}

/** Returns the tenant of an entry of any kind. */
export function tenantOfEntry(entry: Pick<EntryRow, 'kind' | 'name' | 'value'>): Tenant {
  if (!FOUND_BY_ID.includes(entry.kind)) return tenantOf(entry.name);
  // Logins create very many tokens, and most of them need not be parsed.
  return NAMES_TENANT.test(entry.value) ? ownerOf(parsed(entry)) : DEFAULT_TENANT;
}

/** Whether an entry belongs to `scope`, whose namespace can be `*`. */
export const isOwnedBy = (scope: Tenant, row: EntryRow): boolean => isWithin(scope, tenantOfEntry(row));

/** Returns the entry only if it belongs to the tenant. */
export const ifOwnedBy = (owner: Tenant, row: EntryRow | undefined): EntryRow | undefined =>
  row && isOwnedBy(owner, row) ? row : undefined;
