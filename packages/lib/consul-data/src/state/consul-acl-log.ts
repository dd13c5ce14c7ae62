import {
  ACL_KINDS,
  authMethodNamed,
  BOOTSTRAP_SETTING,
  methodOf,
  policyNamed,
  policyOf,
  policyWithId,
  roleNamed,
  roleOf,
  roleWithId,
  ruleOf,
  rulesOf,
  tokenOf,
  tokenWithAccessor,
  type Privileges,
  type Token,
} from '@tribune/acl';
import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { inDefaultTenant, unscoped } from '@tribune/tenancy';
import { ACL_OBJECTS, ACL_RECORD } from './consul-acl';
import { indexOf, membersOf, textOf } from './consul-json';
import { rejectIf, type ReplayStep } from './replay-step';

/** Creates the first token. */
const BOOTSTRAP = 11;

/** Where requests that write objects have them. */
const WRITTEN: ReadonlyMap<number, string> = new Map([
  [17, 'Tokens'],
  [19, 'Policies'],
  [23, 'Roles'],
  [25, 'BindingRules'],
  [27, 'AuthMethods'],
]);

type Find = (tables: ReadTables, id: string) => readonly (EntryRow | undefined)[];
const named =
  (kind: string): Find =>
  ({ entries }, name) => [entries.get(kind, unscoped(name))];

/** Where requests that delete objects name them, and what goes with each. */
const DELETED: ReadonlyMap<number, readonly [string, Find]> = new Map([
  [18, ['TokenIDs', (tables, id) => [tokenWithAccessor(tables, id)]]],
  [20, ['PolicyIDs', (tables, id) => [policyWithId(tables, id)]]],
  [24, ['RoleIDs', (tables, id) => [roleWithId(tables, id)]]],
  [26, ['BindingRuleIDs', (tables, id) => named(ACL_KINDS.bindingRule)(tables, id.toLowerCase())]],
  [28, ['AuthMethodNames', withDependants]],
]);

export const isAclRequest = (type: number): boolean => type === BOOTSTRAP || WRITTEN.has(type) || DELETED.has(type);

/** Replays a request that writes or deletes objects of access control. If Consul rejects one of them, it rejects all. */
export function replayAcl(step: ReplayStep, type: number, request: PackedMap): void {
  if (type === BOOTSTRAP) return bootstrap(step, request);
  const written = WRITTEN.get(type);
  if (written !== undefined) {
    for (const one of listOf(request, written)) write(step, type, membersOf(one, written), request);
    return;
  }
  const [member, find] = DELETED.get(type)!;
  for (const row of listOf(request, member).flatMap((id) => find(step.tables, String(id)))) step.remove(row);
}

function write(step: ReplayStep, type: number, object: PackedMap, request: PackedMap): void {
  const { tables } = step;
  const entry = ACL_OBJECTS.get(type)!(object);
  if (typeof entry === 'string') return step.leaveOut(entry);
  const row = { ...entry, session: '', createIndex: 0, modifyIndex: indexOf(object, 'ModifyIndex') };
  const isOther = (found: EntryRow | undefined): boolean => found !== undefined && found.name !== row.name;
  if (type === ACL_RECORD.token) {
    const former = tokenWithAccessor(tables, tokenOf(row).AccessorID);
    if (request.get('CAS') === true && row.modifyIndex !== (former?.modifyIndex ?? 0)) return;
    rejectIf(isOther(former) || !isValidToken(tokenOf(row), request, tables));
  }
  if (type === ACL_RECORD.policy) rejectIf(isOther(policyNamed(tables, policyOf(row).Name)));
  if (type === ACL_RECORD.role)
    rejectIf(isOther(roleNamed(tables, roleOf(row).Name)) || !allowsLinks(request, linkedBy(roleOf(row), tables)));
  if (type === ACL_RECORD.bindingRule) rejectIf(!authMethodNamed(tables, inDefaultTenant(ruleOf(row).AuthMethod)));
  step.set(entry, type === ACL_RECORD.authMethod ? authMethodNamed(tables, entry.name) : undefined);
}

function isValidToken(token: Token, request: PackedMap, tables: ReadTables): boolean {
  const linked = [...linkedBy(token, tables), ...(token.Roles ?? []).map(({ ID }) => roleWithId(tables, ID))];
  const identities = [token.ServiceIdentities, token.NodeIdentities, token.TemplatedPolicies];
  const hasPrivileges = linked.some(Boolean) || identities.some((list) => list?.length);
  if (!allowsLinks(request, linked) || (request.get('ProhibitUnprivileged') === true && !hasPrivileges)) return false;
  if (request.get('FromReplication') === true) return !token.Local;
  return !token.AuthMethod || authMethodNamed(tables, inDefaultTenant(token.AuthMethod)) !== undefined;
}

const linkedBy = ({ Policies }: Privileges, tables: ReadTables): readonly (EntryRow | undefined)[] =>
  (Policies ?? []).map(({ ID }) => policyWithId(tables, ID));

const allowsLinks = (request: PackedMap, linked: readonly (EntryRow | undefined)[]): boolean =>
  request.get('AllowMissingLinks') === true || linked.every(Boolean);

const listOf = (members: PackedMap, name: string): readonly PackedValue[] =>
  (members.get(name) ?? []) as readonly PackedValue[];

function bootstrap(step: ReplayStep, request: PackedMap): void {
  const done = step.tables.settings.get(BOOTSTRAP_SETTING);
  // Of two at the same time, the second one was refused.
  rejectIf(done !== undefined && done.modifyIndex !== indexOf(request, 'ResetIndex'));
  const token = membersOf(request.get('Token'), 'ACL.Token');
  write(step, ACL_RECORD.token, token, request);
  step.setSetting(BOOTSTRAP_SETTING, JSON.stringify(textOf(token, 'AccessorID')));
}

/** An auth method with its binding rules and the tokens that it created. */
function withDependants(tables: ReadTables, name: string): readonly EntryRow[] {
  const method = authMethodNamed(tables, inDefaultTenant(name));
  if (!method) return [];
  const isGlobal = methodOf(method).TokenLocality === 'global';
  const tokens = tables.entries.ofKind(ACL_KINDS.token).filter((row) => {
    const { AuthMethod, Local } = tokenOf(row);
    return AuthMethod === name && Local !== isGlobal;
  });
  return [method, ...rulesOf(tables, name), ...tokens];
}
