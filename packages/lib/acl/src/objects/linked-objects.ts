import { hasTenants, namespaceOf, type EntryRow, type ReadTables } from '@tribune/state-store';
import { tenant, type Tenant } from '@tribune/tenancy';
import { policyWithId, roleWithId } from './lookup';
import { linksOf } from './namespace-objects';
import { roleOf, type Link, type Owned, type Policy, type Privileges } from './objects';
import { ifOwnedBy, ownerOf } from './ownership';
import { syntheticPolicies } from './synthetic-policies';

/** What decides about the rights of a token, beside its expiry. */
export interface LinkedPrivileges extends Privileges, Owned {
  readonly Roles?: readonly Link[];
}

/** What a token, or the defaults of a namespace, link to. Links count only within one tenant. */
export interface LinkedObjects {
  readonly roles: readonly EntryRow[];
  readonly policies: readonly EntryRow[];
  /** The ids of the policies of the token and its roles, each once, whether they exist or not. */
  readonly policyIds: readonly string[];
  /** The policies that identities and templates stand for. */
  readonly synthetic: readonly Policy[];
}

export function linkedObjects(tables: ReadTables, privileges: LinkedPrivileges): LinkedObjects {
  const owner = ownerOf(privileges);
  const roles = (privileges.Roles ?? []).flatMap(({ ID }) => ifOwnedBy(owner, roleWithId(tables, ID)) ?? []);
  const holders = [privileges, ...roles.map(roleOf)];
  const policyIds = [...new Set(holders.flatMap(({ Policies = [] }) => Policies).map(({ ID }) => ID))];
  const qualifier = hasTenants(tables) ? owner : undefined;
  return {
    roles,
    policies: policyIds.flatMap((id) => ifOwnedBy(owner, policyWithId(tables, id)) ?? []),
    policyIds,
    synthetic: [
      ...syntheticPolicies(privileges, qualifier),
      ...roles.flatMap((role) => syntheticOfRole(role, qualifier)),
    ],
  };
}

const ofRoles = new WeakMap<EntryRow, { readonly hasTenant: boolean; readonly policies: readonly Policy[] }>();

/** All tokens of a role share the policies of its identities. They have the tenant of the role. */
function syntheticOfRole(role: EntryRow, owner: Tenant | undefined): readonly Policy[] {
  const hasTenant = owner !== undefined;
  if (ofRoles.get(role)?.hasTenant !== hasTenant)
    ofRoles.set(role, { hasTenant, policies: syntheticPolicies(roleOf(role), owner) });
  return ofRoles.get(role)!.policies;
}

/** Returns the privileges that all tokens of a namespace get. They belong to the namespace `default` of its partition. */
export function namespaceDefaults(tables: ReadTables, of: Tenant): LinkedPrivileges {
  const defaults = namespaceOf(tables, of)?.ACLs;
  const { partition: Partition, namespace: Namespace } = tenant(of.partition);
  return { Partition, Namespace, Policies: linksOf(defaults?.PolicyDefaults), Roles: linksOf(defaults?.RoleDefaults) };
}
