import {
  ACL_KINDS,
  BOOTSTRAP_SETTING,
  builtinPolicy,
  hasBlocks,
  ownedBy,
  policyEntry,
  roleEntry,
  tokenEntry,
  type Link,
  type NamespaceRule,
  type ObjectEntry,
  type Privileges,
  METHOD_TYPES,
} from '@tribune/acl';
import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import { authMethodRecord, bindingRuleRecord, givenPolicy, givenRole, givenToken, type Type } from '@tribune/http-api';
import type { SettingRow } from '@tribune/state-store';
import { isDefaultTenant, qualify, unscoped } from '@tribune/tenancy';
import { plainJson } from './consul-config-entry';
import { bytesOf, indexOf, jsonOf, membersOf, readAs, textOf } from './consul-json';
import { isOfEnterprise, tenantIn } from './consul-tenants';

/** What has no place here, by name: tokens from before Consul 1.4, which contain their rules. Consul 1.22 ignores those rules. */
export const LEGACY_TOKENS = 'legacy ACL tokens';

/** An object as the entry that holds it here; a text names one that has no place here. */
type ReadObject = (members: PackedMap) => ObjectEntry | string;

const read = <T>(type: Type<T>, members: PackedMap, what: string): T => readAs(type, jsonOf(members), what);
/** Consul's own, so that it stays the same as long as nobody changes the object. Old objects can be without. */
const hashOf = (members: PackedMap): string | undefined => bytesOf(members, 'Hash').toString('base64') || undefined;

const token: ReadObject = (members) => {
  const given = read(givenToken, members, 'ACLToken');
  const Roles = linksOf(given.Roles);
  const privileges = privilegesOf(given);
  const hasPrivileges = [Roles, ...Object.values(privileges)].some((list) => list.length > 0);
  if (given.AccessorID === '' || (textOf(members, 'Rules') !== '' && !hasPrivileges)) return LEGACY_TOKENS;
  const { Name, AccessorID, SecretID, Description, Local, AuthMethod, ExpirationTime, CreateTime } = given;
  const content = { Name, AccessorID, SecretID, Description, Local, AuthMethod, ExpirationTime, CreateTime };
  const owner = tenantIn(members);
  const ofMethod = textOf(members, 'AuthMethodNamespace').toLowerCase();
  const AuthMethodNamespace = AuthMethod && ofMethod && ofMethod !== owner.namespace ? ofMethod : undefined;
  return tokenEntry({ ...content, ...privileges, Roles, AuthMethodNamespace, ...ownedBy(owner) }, hashOf(members));
};

const role: ReadObject = (members) => {
  const given = read(givenRole, members, 'ACLRole');
  const { ID, Name, Description } = given;
  return roleEntry({ ID, Name, Description, ...privilegesOf(given), ...ownedBy(tenantIn(members)) }, hashOf(members));
};

const policy: ReadObject = (members) => {
  const { ID, Name, Description, Rules, Datacenters } = read(givenPolicy, members, 'ACLPolicy');
  const builtin = builtinPolicy(ID);
  // Those of an earlier version do not cover everything.
  if (builtin) return policyEntry({ ...builtin, Name, Description });
  const owner = tenantIn(members);
  // The community edition stores blocks, too, but ignores them.
  const HasBlocks = (isOfEnterprise(members) && isDefaultTenant(owner) && hasBlocks(Rules)) || undefined;
  return policyEntry(
    { ID, Name, Description, Rules, ...limitedTo(Datacenters), ...ownedBy(owner), HasBlocks },
    hashOf(members),
  );
};

const bindingRule: ReadObject = (members) => {
  const rule = stored(read(bindingRuleRecord, members, 'ACLBindingRule'), members);
  return { kind: ACL_KINDS.bindingRule, name: unscoped(rule.ID.toLowerCase()), value: JSON.stringify(rule) };
};

const authMethod: ReadObject = (members) => {
  const method = stored(read(authMethodRecord, members, 'ACLAuthMethod'), members);
  if (!METHOD_TYPES.some((type) => type === method.Type)) return `ACL auth methods of type ${method.Type}`;
  const Config = plainJson(members.get('Config') ?? null);
  const value = JSON.stringify({ ...method, Config, NamespaceRules: namespaceRulesOf(members) });
  return { kind: ACL_KINDS.authMethod, name: qualify(tenantIn(members), method.Name), value };
};

/** Returns an object without its indexes, and with its tenant unless that is the default one. */
function stored<T extends object>(object: T, members: PackedMap): T {
  const absent = { CreateIndex: undefined, ModifyIndex: undefined, Partition: undefined, Namespace: undefined };
  return { ...object, ...absent, ...ownedBy(tenantIn(members)) };
}

function namespaceRulesOf(members: PackedMap): readonly NamespaceRule[] | undefined {
  const rules = [members.get('NamespaceRules') ?? []]
    .flat()
    .map((rule) => membersOf(rule, 'ACLAuthMethod.NamespaceRules'));
  if (rules.length === 0) return undefined;
  return rules.map((rule) => ({ Selector: textOf(rule, 'Selector'), BindNamespace: textOf(rule, 'BindNamespace') }));
}

/** The type of a record is also that of the request that writes such objects. */
export const ACL_RECORD = { token: 17, policy: 19, role: 23, bindingRule: 25, authMethod: 27 } as const;

export const ACL_OBJECTS: ReadonlyMap<number, ReadObject> = new Map<number, ReadObject>([
  [ACL_RECORD.token, token],
  [ACL_RECORD.policy, policy],
  [ACL_RECORD.role, role],
  [ACL_RECORD.bindingRule, bindingRule],
  [ACL_RECORD.authMethod, authMethod],
]);

/** Consul keeps the index of the last bootstrap among those of its tables. */
export const BOOTSTRAP_INDEX = 'acl-token-bootstrap';

export function bootstrapOf(value: PackedValue): SettingRow | undefined {
  const members = membersOf(value, 'Index');
  if (textOf(members, 'Key') !== BOOTSTRAP_INDEX) return undefined;
  const index = indexOf(members, 'Value');
  // Which token it was is not known.
  return { name: BOOTSTRAP_SETTING, value: '""', createIndex: index, modifyIndex: index };
}

interface GivenPrivileges {
  readonly Policies: readonly Link[] | null;
  readonly ServiceIdentities: readonly { readonly ServiceName: string; readonly Datacenters: Datacenters }[] | null;
  readonly NodeIdentities: Privileges['NodeIdentities'] | null;
  readonly TemplatedPolicies:
    | readonly {
        readonly TemplateID: string;
        readonly TemplateName: string;
        readonly TemplateVariables: { readonly name: string } | null;
        readonly Datacenters: Datacenters;
      }[]
    | null;
}
type Datacenters = readonly string[] | null;

/** Empty members are left out, as in our own objects. */
const privilegesOf = (given: GivenPrivileges): Required<Privileges> => ({
  Policies: linksOf(given.Policies),
  ServiceIdentities: (given.ServiceIdentities ?? []).map(({ ServiceName, Datacenters: where }) => ({
    ServiceName,
    ...limitedTo(where),
  })),
  NodeIdentities: given.NodeIdentities ?? [],
  TemplatedPolicies: (given.TemplatedPolicies ?? []).map((one) => ({
    TemplateID: one.TemplateID,
    TemplateName: one.TemplateName,
    ...(one.TemplateVariables && { TemplateVariables: one.TemplateVariables }),
    ...limitedTo(one.Datacenters),
  })),
});

const linksOf = (links: readonly Link[] | null): readonly Link[] => (links ?? []).map(({ ID }) => ({ ID }));

const limitedTo = (where: Datacenters): { readonly Datacenters?: readonly string[] } =>
  where?.length ? { Datacenters: where } : {};
