/** Reads each kind of object in a directory as its own route does, and adds it to a draft. */
import { changedPolicy, changedRole, policyEntry, policyOf, roleEntry, roleOf, type ObjectEntry } from '@tribune/acl';
import { entryOf, readEntry, textOf } from '@tribune/config-entry';
import {
  declaredKey,
  decodeJson,
  givenPolicy,
  givenRole,
  isObject,
  preparedQuery,
  type JsonObject,
  type Type,
} from '@tribune/http-api';
import { ACL_KINDS, PREPARED_QUERY, RECORD_PREFIX } from '@tribune/model';
import { badRequest } from '@tribune/platform/http-error';
import type { EntryRow } from '@tribune/state-store';
import { conflictOf, isTemplate } from '@tribune/state-store/prepared-queries';
import {
  DEFAULT_NAME,
  DEFAULT_TENANT,
  isQualified,
  qualify,
  unscoped,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import { decodeObject } from '../../decode-body';
import { filterProblem } from '../../../core/queries/filter/filter';
import { chosenTenant } from '../../request-tenant';
import { keyProblem } from '../../../core/kv/key-rules';
import { problemOf, templateProblem } from '../../../core/prepared-query/problem';
import type { Draft } from './draft';
import { KEY, type ObjectId, type Row } from './objects';

/** Takes the JSON text of one object, and throws if that is not valid. */
type Declaration = (draft: Draft, json: string) => readonly [ObjectId, Row];

/** By the lists of a request. Roles are last, because they link to policies. */
export const DECLARATIONS = {
  Keys: key,
  ConfigEntries: entry,
  Queries: query,
  Policies: policy,
  Roles: role,
} as const satisfies Record<string, Declaration>;

const UNSTORED = { session: '', createIndex: 0, modifyIndex: 0 } as const;
const rowOf = (given: ObjectEntry): EntryRow => ({ ...given, ...UNSTORED });

const decoded = <T>({ hasTenants }: Draft, json: string, type: Type<T>): T => decodeJson(json, type, true, hasTenants);

function refuse(problem: string | undefined): void {
  if (problem !== undefined) throw badRequest(problem);
}

function tenantIn(
  draft: Draft,
  given: { readonly Partition?: string | undefined; readonly Namespace?: string | undefined },
): Tenant {
  const named = { partition: given.Partition, namespace: given.Namespace };
  return draft.hasTenants ? chosenTenant([named], () => draft.surroundings.tenant, false) : DEFAULT_TENANT;
}

function nameIn(tenant: Tenant, name: string): StoredName {
  if (isQualified(name)) throw badRequest('a name must not begin with the control character U+001F');
  return qualify(tenant, name);
}

function key(draft: Draft, json: string): readonly [ObjectId, Row] {
  const { keyLimits } = draft.surroundings;
  const { kvMaxValueSize } = keyLimits;
  const given = decoded(draft, json, declaredKey);
  const value = Buffer.from(given.Value, 'base64');
  if (given.Key === '') refuse('Key is required');
  if (given.Key.startsWith(RECORD_PREFIX)) refuse(`the keys below ${RECORD_PREFIX} are the records of directories`);
  refuse(keyProblem('set', given.Key, keyLimits));
  if (value.toString('base64') !== given.Value) refuse('Value is not in base64');
  if (value.length > kvMaxValueSize) refuse(`the value is too large (${value.length} > ${kvMaxValueSize} bytes)`);
  const name = nameIn(tenantIn(draft, given), given.Key);
  return [
    { kind: KEY, name },
    { key: name, value, flags: given.Flags, lockIndex: 0, ...UNSTORED },
  ];
}

function entry(draft: Draft, json: string): readonly [ObjectId, Row] {
  const given = decodeObject(Buffer.from(json), '');
  const read = draft.hasTenants
    ? readEntry(given, filterProblem, draft.surroundings.tenant)
    : readEntry(withoutDefaults(given), filterProblem);
  if ('problem' in read) throw badRequest(read.problem);
  const { kind } = read;
  refuse(kind.refusal);
  const id = { kind: kind.kind, name: read.entry.Name };
  const before = draft.find(id) as EntryRow | undefined;
  const value = textOf(kind.replace?.(read.entry, before && entryOf(before)) ?? read.entry);
  return [id, rowOf({ ...id, value })];
}

/** Single intentions name the namespace `default` also without tenancy, where an entry and its sources must name none. */
function withoutDefaults(given: JsonObject): JsonObject {
  const { Sources } = given;
  const members = Object.entries(given).filter(
    ([name, value]) => value !== DEFAULT_NAME || !/^(Namespace|Partition)$/.test(name),
  );
  const sources = Array.isArray(Sources) &&
    Sources.every(isObject) && { Sources: (Sources as JsonObject[]).map(withoutDefaults) };
  return { ...Object.fromEntries(members), ...sources };
}

function query(draft: Draft, json: string): readonly [ObjectId, Row] {
  const { CreateIndex: _created, ModifyIndex: _modified, ...given } = decoded(draft, json, preparedQuery);
  if (given.Session !== '') refuse('a query of a directory cannot end with a session');
  if (given.Name === '' && !isTemplate(given)) refuse('Name is required');
  const id = { kind: PREPARED_QUERY, name: unscoped(given.Name) };
  const ID = (draft.find(id) as EntryRow | undefined)?.name ?? draft.surroundings.newId();
  const wanted = { ...given, ID };
  refuse(problemOf(wanted, draft.hasTenants) ?? conflictOf(draft.stored.tables, wanted) ?? templateProblem(wanted));
  return [id, rowOf({ kind: PREPARED_QUERY, name: unscoped(ID), value: JSON.stringify(wanted) })];
}

function policy(draft: Draft, json: string): readonly [ObjectId, Row] {
  const given = decoded(draft, json, givenPolicy);
  const { id, tenant, before } = aclObject(draft, ACL_KINDS.policy, given);
  const wanted = { ...given, ID: before ? policyOf(before).ID : '' };
  return [id, rowOf(policyEntry(changedPolicy(draft.stored.tables, wanted, draft.surroundings.newId(), tenant)))];
}

function role(draft: Draft, json: string): readonly [ObjectId, Row] {
  const given = decoded(draft, json, givenRole);
  const { id, tenant, before } = aclObject(draft, ACL_KINDS.role, given);
  // A role that was read from another cluster has that cluster's IDs beside the names.
  const Policies = given.Policies?.map(({ ID, Name }) => (Name === '' ? { ID } : { Name }));
  const wanted = { ...given, Policies, ID: before ? roleOf(before).ID : '' };
  return [id, rowOf(roleEntry(changedRole(draft.after, wanted, draft.surroundings.newId(), tenant)))];
}

function aclObject(draft: Draft, kind: string, given: typeof givenPolicy.zero | typeof givenRole.zero) {
  if (!draft.surroundings.hasAcls) refuse('ACL support disabled');
  const tenant = tenantIn(draft, given);
  const id = { kind, name: nameIn(tenant, given.Name) };
  return { id, tenant, before: draft.find(id) as EntryRow | undefined };
}
