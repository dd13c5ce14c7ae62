import { NAMESPACE, namespaceEntryName } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { isDefaultTenant } from '@tribune/tenancy';
import { ACL_KINDS } from '../kinds';
import { builtinPolicy } from '../objects/builtin-policies';
import { linkedObjects, namespaceDefaults, type LinkedPrivileges } from '../objects/linked-objects';
import { policyWithId } from '../objects/lookup';
import { policyOf, type Policy } from '../objects/objects';
import { ownerOf } from '../objects/ownership';

/** The policies that apply to a token. */
export interface PolicySet {
  /** By id, each once. */
  readonly policies: readonly Policy[];
  /** The same for the defaults of the token's namespace. */
  readonly defaults: readonly Policy[];
  /** The policies, roles and the namespace that were looked up, whether they exist or not: see {@link entryKey}. */
  readonly dependsOn: ReadonlySet<string>;
}

export const entryKey = (kind: string, name: string): string => `${kind}/${name}`;
export const entryNamed = (key: string): readonly [kind: string, name: string] => {
  const slash = key.indexOf('/');
  return [key.slice(0, slash), key.slice(slash + 1)];
};

/** Missing policies and roles give no rights, nor do those of other tenants or for other datacenters. */
export function policySet(tables: ReadTables, privileges: LinkedPrivileges, datacenter: string): PolicySet {
  const dependsOn = new Set<string>();
  const policiesOf = (holder: LinkedPrivileges): readonly Policy[] => {
    const { policies, policyIds, synthetic } = linkedObjects(tables, holder);
    for (const { ID } of holder.Roles ?? []) dependsOn.add(entryKey(ACL_KINDS.role, ID.toLowerCase()));
    for (const id of policyIds) dependsOn.add(entryKey(ACL_KINDS.policy, id.toLowerCase()));
    const builtins = isDefaultTenant(ownerOf(holder)) ? unstoredBuiltins(tables, policyIds) : [];
    const all = [...policies.map(policyOf), ...builtins, ...synthetic];
    return sortedById(all.filter(({ Datacenters }) => !Datacenters?.length || Datacenters.includes(datacenter)));
  };
  const policies = policiesOf(privileges);
  const owner = ownerOf(privileges);
  dependsOn.add(entryKey(NAMESPACE, namespaceEntryName(owner)));
  return { policies, defaults: policiesOf(namespaceDefaults(tables, owner)), dependsOn };
}

/** The built-in policies hold also before the first leader has stored them. */
const unstoredBuiltins = (tables: ReadTables, ids: readonly string[]): readonly Policy[] =>
  ids.flatMap((id) => (policyWithId(tables, id) ? [] : (builtinPolicy(id) ?? [])));

function sortedById(policies: readonly Policy[]): readonly Policy[] {
  const byId = new Map(policies.map((policy) => [policy.ID, policy]));
  return [...byId.values()].sort((a, b) => (a.ID < b.ID ? -1 : 1));
}
