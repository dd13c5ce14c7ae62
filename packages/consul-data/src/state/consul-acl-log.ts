import {
  ACL_KINDS,
  BOOTSTRAP_SETTING,
  methodOf,
  policyWithId,
  roleWithId,
  rulesOf,
  tokenOf,
  tokenWithAccessor,
  type ObjectEntry,
} from '@tribune/acl';
import type { Command, EntryRow, ReadTables } from '@tribune/state-store';
import type { PackedMap, PackedValue } from '@tribune/platform/msgpack';
import { inDefaultTenant, unscoped } from '@tribune/tenancy';
import { ACL_OBJECTS } from './consul-acl';
import { indexOf, membersOf, textOf } from './consul-json';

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

/** What a request does to the objects of access control. A text names an object that has no place here. */
export function aclCommands(type: number, value: PackedValue, tables: ReadTables): readonly (Command | string)[] {
  const request = membersOf(value, 'ACL');
  if (type === BOOTSTRAP) return bootstrap(request, tables);
  const written = WRITTEN.get(type);
  if (written !== undefined) return listOf(request, written).map((one) => writeOf(type, membersOf(one, written)));
  const [member, find] = DELETED.get(type)!;
  const rows = listOf(request, member).flatMap((id) => find(tables, String(id)));
  return rows.flatMap((row) => (row ? { type: 'entry-delete', kind: row.kind, name: row.name } : []));
}

function writeOf(type: number, object: PackedMap): Command | string {
  const entry = ACL_OBJECTS.get(type)!(object);
  return typeof entry === 'string' ? entry : setCommand(entry);
}

const setCommand = (entry: ObjectEntry): Command => ({ type: 'entry-set', ...entry });

const listOf = (members: PackedMap, name: string): readonly PackedValue[] =>
  (members.get(name) ?? []) as readonly PackedValue[];

function bootstrap(request: PackedMap, { settings }: ReadTables): readonly (Command | string)[] {
  const done = settings.get(BOOTSTRAP_SETTING);
  // Of two at the same time, the second one was refused.
  if (done && done.modifyIndex !== indexOf(request, 'ResetIndex')) return [];
  const token = membersOf(request.get('Token'), 'ACL.Token');
  const accessor = JSON.stringify(textOf(token, 'AccessorID'));
  return [writeOf(17, token), { type: 'setting', name: BOOTSTRAP_SETTING, value: accessor }];
}

/** An auth method with its binding rules and the tokens that it created. */
function withDependants(tables: ReadTables, name: string): readonly EntryRow[] {
  const method = tables.entries.get(ACL_KINDS.authMethod, inDefaultTenant(name));
  if (!method) return [];
  const isGlobal = methodOf(method).TokenLocality === 'global';
  const tokens = tables.entries.ofKind(ACL_KINDS.token).filter((row) => {
    const { AuthMethod, Local } = tokenOf(row);
    return AuthMethod === name && Local !== isGlobal;
  });
  return [method, ...rulesOf(tables, name), ...tokens];
}
