/** Turns the response of `/v1/acl/token/self?expanded` back into entries. */
import {
  hasBlocks,
  ownedBy,
  ownerOf,
  policyEntry,
  roleEntry,
  tokenEntry,
  type Link,
  type ObjectEntry,
  type Owned,
  type Role,
  type Token,
} from '@tribune/acl';
import { NAMESPACE, namespaceEntryName, type Namespace } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { DEFAULT_NAME } from '@tribune/tenancy';

type Policy = Parameters<typeof policyEntry>[0] & { readonly BlocksIgnored?: boolean };
type Shown<T> = T & { readonly Hash: string; readonly CreateIndex: number };

export interface ShownToken extends Token {
  readonly ExpandedPolicies: readonly Shown<Policy>[] | null;
  readonly ExpandedRoles: readonly Shown<Role>[] | null;
  readonly NamespaceDefaultPolicyIDs?: readonly string[] | null;
  readonly NamespaceDefaultRoleIDs?: readonly string[] | null;
}

/** Returns the entries that give a token its permissions. Its namespace is among them only if `tables` have it already. */
export const linkedEntries = (shown: ShownToken, tables: ReadTables): readonly ObjectEntry[] => [
  ...(shown.ExpandedPolicies ?? []).filter(isStored).map((policy) => policyEntry(storedPolicy(policy), policy.Hash)),
  ...(shown.ExpandedRoles ?? []).map((role) => roleEntry(stored(role), role.Hash)),
  ...namespaceEntries(shown, tables),
];

export const ownEntry = (shown: ShownToken): ObjectEntry => tokenEntry(stored<Token>(shown), shown.Hash);

function namespaceEntries(shown: ShownToken, { entries }: ReadTables): readonly ObjectEntry[] {
  const row = entries.get(NAMESPACE, namespaceEntryName(ownerOf(shown)));
  if (!row) return [];
  const ACLs = {
    PolicyDefaults: shown.NamespaceDefaultPolicyIDs ?? [],
    RoleDefaults: shown.NamespaceDefaultRoleIDs ?? [],
  };
  return [
    { kind: NAMESPACE, name: row.name, value: JSON.stringify({ ...(JSON.parse(row.value) as Namespace), ACLs }) },
  ];
}

/** The others stand for identities and templates. */
const isStored = ({ CreateIndex }: Shown<Policy>): boolean => CreateIndex > 0;

const PRIVILEGES = ['Policies', 'Roles', 'ServiceIdentities', 'NodeIdentities', 'TemplatedPolicies'];
const STORED = new Set([
  ...['ID', 'Name', 'Description', 'Rules', 'Datacenters', ...PRIVILEGES],
  ...['AccessorID', 'SecretID', 'Local', 'AuthMethod', 'AuthMethodNamespace', 'ExpirationTime', 'CreateTime'],
]);

/** An object as it is stored: without indexes, and with links that have no names. */
function stored<T extends Owned>(shown: T): T {
  const ids = (links: readonly Link[]) => links.map(({ ID }) => ({ ID }));
  const members = Object.entries(shown).filter(([name, value]) => STORED.has(name) && value !== null);
  const own = Object.fromEntries(
    members.map(([name, value]) => [name, name === 'Policies' || name === 'Roles' ? ids(value ?? []) : value]),
  );
  return { ...own, ...ownedBy(ownerOf(shown)) } as T;
}

function storedPolicy(shown: Policy): Policy {
  const readsBlocks = shown.Namespace === DEFAULT_NAME && !shown.BlocksIgnored && hasBlocks(shown.Rules);
  return { ...stored(shown), ...(readsBlocks && { HasBlocks: true }) };
}
