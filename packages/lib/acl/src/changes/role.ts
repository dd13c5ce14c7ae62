import { quoteGo } from '@tribune/http-api';
import type { ReadTables } from '@tribune/state-store';
import { DEFAULT_TENANT, type Tenant } from '@tribune/tenancy';
import { isUuid } from './ids';
import { roleNamed, roleWithId } from '../objects/lookup';
import { ObjectError } from '../objects/object-error';
import { roleOf, type Role } from '../objects/objects';
import { ifOwnedBy, ownedBy } from '../objects/ownership';
import { privilegesOf, type GivenPrivileges } from './privileges';

/** A role as clients write it. */
export interface GivenRole extends GivenPrivileges {
  /** '' for a new role. */
  readonly ID: string;
  readonly Name: string;
  readonly Description: string;
}

const NAME = /^[A-Za-z0-9_-]{1,256}$/;

export const isRoleName = (name: string): boolean => NAME.test(name);

/** The role to store; `newId` is for a new one. Throws an `ObjectError` for the first mistake. */
export function changedRole(
  tables: ReadTables,
  given: GivenRole,
  newId: string,
  tenant = DEFAULT_TENANT,
): Omit<Role, 'Hash'> {
  const { ID, Name, Description } = given;
  if (Name === '') throw new ObjectError('Invalid Role: no Name is set');
  if (!isRoleName(Name))
    throw new ObjectError("Invalid Role: invalid Name. Only alphanumeric characters, '-' and '_' are allowed");
  checkUnique(tables, given, tenant);
  return { ID: ID || newId, Name, Description, ...privilegesOf(tables, tenant, given, 'role'), ...ownedBy(tenant) };
}

function checkUnique(tables: ReadTables, { ID, Name }: GivenRole, tenant: Tenant): void {
  const isTaken = roleNamed(tables, Name, tenant) !== undefined;
  if (ID === '') {
    if (isTaken) throw new ObjectError(`Invalid Role: A Role with Name ${quoteGo(Name)} already exists`);
    return;
  }
  if (!isUuid(ID)) throw new ObjectError('Role ID invalid UUID');
  const before = ifOwnedBy(tenant, roleWithId(tables, ID));
  if (!before) throw new ObjectError(`cannot find role ${ID}`);
  if (roleOf(before).Name !== Name && isTaken)
    throw new ObjectError(`Invalid Role: A role with name ${quoteGo(Name)} already exists`);
}
