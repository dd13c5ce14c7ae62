import type { EntryRow, ReadTables } from '@tribune/state-store';
import { flatRules } from '../resolution/policy-text';
import { policyJson, roleJson, syntheticJson } from './json';
import { linkedObjects, namespaceDefaults, type LinkedObjects } from './linked-objects';
import { policyOf, roleOf, type Token } from './objects';
import { ownerOf } from './ownership';

type Json = Readonly<Record<string, unknown>>;

/** Everything that gives a token its rights: its roles, and all policies, also those that identities and templates stand for. */
export function expandedToken(tables: ReadTables, token: Token, hasTenants: boolean): Json {
  const own = linkedObjects(tables, token);
  const links = namespaceDefaults(tables, ownerOf(token));
  const defaults = linkedObjects(tables, links);
  const isLinked = (id: string): boolean => !!links.Policies?.some(({ ID }) => ID === id);
  return {
    ExpandedPolicies: orNull(policiesJson([own, defaults], hasTenants)),
    ExpandedRoles: orNull(rolesJson(tables, [...own.roles, ...defaults.roles], hasTenants)),
    NamespaceDefaultPolicyIDs: orNull(defaults.policies.map((row) => policyOf(row).ID).filter(isLinked)),
    NamespaceDefaultRoleIDs: orNull(defaults.roles.map((row) => roleOf(row).ID)),
    ...(hasTenants && { OwnPolicyIDs: [...own.policies.map(policyOf), ...own.synthetic].map(({ ID }) => ID) }),
  };
}

/** The same for agents that do not know tenants. They get the token's own policies, each with its rules for the default tenant. */
export function flatExpandedToken(tables: ReadTables, token: Token, hasTenants: boolean): Json {
  const { roles, policies, synthetic } = linkedObjects(tables, token);
  const flat = [
    ...policies.map((row) => flatPolicyJson(row, hasTenants)),
    ...distinct(synthetic).map((policy) => syntheticJson({ ...policy, Rules: flatRules(policy) }, hasTenants)),
  ];
  return {
    ExpandedPolicies: orNull(flat),
    ExpandedRoles: orNull(rolesJson(tables, roles, hasTenants)),
    NamespaceDefaultPolicyIDs: null,
    NamespaceDefaultRoleIDs: null,
  };
}

/** Returns a policy for an agent that would ignore its blocks. */
export const flatPolicyJson = (row: EntryRow, hasTenants: boolean): Json => ({
  ...policyJson(row, hasTenants),
  Rules: flatRules(policyOf(row)),
});

const policiesJson = (sets: readonly LinkedObjects[], hasTenants: boolean): readonly Json[] => [
  ...[...new Set(sets.flatMap(({ policies }) => policies))].map((row) => policyJson(row, hasTenants)),
  ...distinct(sets.flatMap(({ synthetic }) => synthetic)).map((policy) => syntheticJson(policy, hasTenants)),
];

const rolesJson = (tables: ReadTables, rows: readonly EntryRow[], hasTenants: boolean): readonly Json[] =>
  [...new Set(rows)].map((row) => roleJson(tables, row, hasTenants));

const distinct = (policies: LinkedObjects['synthetic']): LinkedObjects['synthetic'] => [
  ...new Map(policies.map((policy) => [policy.ID, policy])).values(),
];

const orNull = <T>(list: readonly T[]): readonly T[] | null => (list.length > 0 ? list : null);
