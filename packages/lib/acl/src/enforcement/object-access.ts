import { ACL_KINDS } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import {
  isDefaultTenant,
  isSameTenant,
  tenantNameProblem,
  tenantOf,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import { forbidden } from '../access-error';
import { isUuid } from '../changes/ids';
import { enforce, type Grant } from '../grant';
import { ANONYMOUS_ACCESSOR } from '../kinds';
import { methodOf } from '../objects/auth-methods';
import { builtinPolicy } from '../objects/builtin-policies';
import { secretName } from '../objects/hash';
import { tokenWithAccessor } from '../objects/lookup';
import type { Owned } from '../objects/objects';
import { ownerOf, tenantOfEntry } from '../objects/ownership';
import { enforceMethodAddresses } from './method-addresses';
import { toWrite } from './requirement';

type Members = Readonly<Record<string, unknown>>;

interface GivenObject {
  readonly kind: string;
  readonly name: StoredName;
  /** The parsed value, or undefined for a deletion. */
  readonly members: object | undefined;
}

/** An ACL object needs `acl:write` in its own tenant, and in that of the object that it replaces. */
export function enforceObject(grant: Grant, { kind, name, members }: GivenObject, tables: ReadTables): void {
  const enforceIn = (owner: Tenant): void => enforce(grant, toWrite.acl(owner));
  const replaced = tables.entries.get(kind, name);
  if (replaced) enforceIn(tenantOfEntry(replaced));
  if (!members) return replaced ? undefined : enforceIn(grant.tenant ?? tenantOf(name));
  const owner = validOwner(members);
  enforceIn(owner);
  if (kind === ACL_KINDS.authMethod) enforceMethodAddresses(grant, members, replaced && methodOf(replaced));
  const isNamedRight = kind !== ACL_KINDS.authMethod || isSameTenant(owner, tenantOf(name));
  if (!isNamedRight || (!isDefaultTenant(owner) && !hasOwnId(kind, name, members as Members, tables)))
    throw forbidden();
}

function validOwner({ Partition, Namespace }: Owned): Tenant {
  const isValid = (name: unknown): boolean =>
    name === undefined || (typeof name === 'string' && tenantNameProblem(name) === undefined);
  if (isValid(Partition) && isValid(Namespace)) return ownerOf({ Partition, Namespace });
  throw forbidden();
}

/** Ids are shared by all tenants. Commands also come from other processes, so an object must not pose as another one. */
function hasOwnId(
  kind: string,
  name: string,
  { ID, Name, AccessorID, SecretID }: Members,
  tables: ReadTables,
): boolean {
  if (kind === ACL_KINDS.authMethod) return typeof Name === 'string';
  if (kind === ACL_KINDS.token) {
    if (!isId(AccessorID) || !isId(SecretID) || AccessorID === ANONYMOUS_ACCESSOR) return false;
    return secretName(SecretID) === name && (tokenWithAccessor(tables, AccessorID)?.name ?? name) === name;
  }
  const isNamed = kind === ACL_KINDS.bindingRule || typeof Name === 'string';
  return isNamed && isId(ID) && ID.toLowerCase() === name && !builtinPolicy(ID);
}

const isId = (value: unknown): value is string => typeof value === 'string' && isUuid(value);
