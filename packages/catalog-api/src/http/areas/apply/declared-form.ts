/** The form in which a directory declares an object: the JSON of the API, without what the servers add. */
import { builtinPolicy, NAMESPACE_MANAGEMENT, ownerOf, type Owned } from '@tribune/acl';
import { kindNamed, serviceIntentions } from '@tribune/config-entry';
import { isObject, type JsonObject, type JsonValue } from '@tribune/http-api';
import { ACL_KINDS, PREPARED_QUERY } from '@tribune/model';
import { ANY_NAMESPACE, isDefaultTenant } from '@tribune/tenancy';

const ADDED = ['ID', 'Hash', 'CreateIndex', 'ModifyIndex', 'Partition', 'Namespace', 'BlocksIgnored', 'Status'];
const ADDED_TO_SOURCES = ['Precedence', 'Type', 'LegacyID', 'LegacyMeta', 'LegacyCreateTime', 'LegacyUpdateTime'];
/** Users choose the keys of these objects, so an empty value means something. */
const FREE_FORM = ['NodeMeta', 'ServiceMeta'];

/** Two objects are the same if this form is. `kind` is that of their entry. */
export function declaredForm(kind: string, shown: object): JsonObject {
  const json = JSON.parse(JSON.stringify(without(shown, ADDED), asNumber)) as JsonObject;
  if (kind === ACL_KINDS.role) return withoutEmpty(roleForm(json));
  if (kind === ACL_KINDS.policy || kind === PREPARED_QUERY) return withoutEmpty(json);
  const isForAll = (shown as JsonObject)['Namespace'] === ANY_NAMESPACE;
  return { ...entryForm(kind, json), ...(isForAll && { Namespace: ANY_NAMESPACE }) };
}

/** Whether the servers have created an object: the two policies of the cluster, and the one that each new tenant gets. */
export function isBuiltIn(kind: string, shown: object): boolean {
  if (kind !== ACL_KINDS.policy) return false;
  const policy = shown as Owned & { readonly ID: string; readonly Name: string };
  const isOfTenant = policy.Name.toLowerCase() === NAMESPACE_MANAGEMENT && !isDefaultTenant(ownerOf(policy));
  return isOfTenant || builtinPolicy(policy.ID) !== undefined;
}

/** Says why no directory can hold an object that the API shows. Only queries have these members. */
export function whyNotDeclared(shown: object): string | undefined {
  const { Session, Token } = shown as JsonObject;
  if (Session) return 'it ends with a session';
  return Token ? 'it has the secret of a token' : undefined;
}

/** Policies are linked by name, because their IDs differ between clusters. */
const roleForm = (role: JsonObject): JsonObject => ({
  ...role,
  Policies: objectsIn(role['Policies']).map((link) => without(link, ['ID'])),
  TemplatedPolicies: objectsIn(role['TemplatedPolicies']).map((one) => without(one, ['TemplateID'])),
});

function entryForm(kind: string, entry: JsonObject): JsonObject {
  const { type } = kindNamed(kind)!;
  const zero = type.print(type.zero, false) as JsonObject;
  const unset = Object.keys(entry).filter((name) => JSON.stringify(entry[name]) === JSON.stringify(zero[name]));
  const form = { Kind: kind, ...without(entry, unset) };
  if (kind !== serviceIntentions.kind) return form;
  return { ...form, Sources: objectsIn(entry['Sources']).map((source) => without(source, ADDED_TO_SOURCES)) };
}

/** Entries hold all numbers as floats. */
const asNumber = (_name: string, value: unknown): unknown => (typeof value === 'bigint' ? Number(value) : value);

const objectsIn = (list: JsonValue | undefined): readonly JsonObject[] => (list ?? []) as readonly JsonObject[];

const without = (object: object, names: readonly string[]): JsonObject =>
  Object.fromEntries(Object.entries(object).filter(([name]) => !names.includes(name)));

function withoutEmpty(object: JsonObject): JsonObject {
  const inner = (value: JsonValue): JsonValue =>
    Array.isArray(value) ? value.map(inner) : isObject(value) ? withoutEmpty(value) : value;
  const members = Object.entries(object).map(
    ([name, one]) => [name, FREE_FORM.includes(name) ? one : inner(one)] as const,
  );
  return Object.fromEntries(
    members.filter(([, one]) => one && (typeof one !== 'object' || Object.keys(one).length > 0)),
  );
}
