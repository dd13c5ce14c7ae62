import type { Namespace } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { tenant, type Tenant } from '@tribune/tenancy';
import { namespaceRules } from './builtin-policies';
import { policyEntry, type ObjectEntry } from './entries';
import { linksTo, namedLinks, POLICY, ROLE, type GivenLink } from './links';
import type { Link } from './objects';
import { ownedBy } from './ownership';

type StoredDefaults = NonNullable<Namespace['ACLs']>;

interface Defaults<Linked> {
  readonly PolicyDefaults: readonly Linked[];
  readonly RoleDefaults: readonly Linked[];
}

export const NAMESPACE_MANAGEMENT = 'namespace-management';

/** Returns the policy that a new namespace gets. It is an ordinary policy, which can be changed and deleted. */
export const namespaceManagementEntry = (owner: Tenant, id: string): ObjectEntry =>
  policyEntry({
    ID: id,
    Name: NAMESPACE_MANAGEMENT,
    Description: 'Grants full access to this namespace',
    Rules: `${namespaceRules('write')}\nnode_prefix "" {\n  policy = "read"\n}`,
    ...ownedBy(owner),
  });

/** Returns the ids to store as the defaults of a namespace. Throws an `ObjectError` unless they are in the namespace `default`. */
export function defaultLinks(
  tables: ReadTables,
  partition: string,
  given: { readonly [Name in keyof StoredDefaults]?: readonly GivenLink[] | null | undefined },
): Defaults<string> {
  const ids = (links: readonly Link[]): readonly string[] => links.map(({ ID }) => ID);
  return {
    PolicyDefaults: ids(linksTo(POLICY, tables, tenant(partition), given.PolicyDefaults ?? [])),
    RoleDefaults: ids(linksTo(ROLE, tables, tenant(partition), given.RoleDefaults ?? [])),
  };
}

/** Returns the defaults of a namespace with their present names, without those that no longer exist. */
export const namedDefaults = (
  tables: ReadTables,
  partition: string,
  stored: StoredDefaults,
): Defaults<Required<Link>> => ({
  PolicyDefaults: namedLinks(POLICY, tables, tenant(partition), linksOf(stored.PolicyDefaults)),
  RoleDefaults: namedLinks(ROLE, tables, tenant(partition), linksOf(stored.RoleDefaults)),
});

export const linksOf = (ids: readonly string[] = []): readonly Link[] => ids.map((ID) => ({ ID }));
