import { entryOf, kindNamed, textOf as entryText, type Entry } from '@tribune/config-entry';
import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import { MapReading } from '@tribune/http-api';
import type { EntryRow } from '@tribune/state-store';
import { ArchiveError } from '../archive/archive-error';
import { unpackFirst } from '../archive/unpack';
import { namesOtherTenant } from '../forms/community-edition';
import { DEFAULT_NAME, isDefaultTenant, localName, qualify, type Tenant } from '@tribune/tenancy';
import { bytesOf, indexOf, membersOf, textOf } from './consul-json';
import { isOfEnterprise, OTHER_TENANTS, tenantIn } from './consul-tenants';
import { textOrTime } from './consul-time';

/** A request that writes or deletes a configuration entry; snapshots hold them without an operation. */
export interface ConfigEntryRequest {
  readonly operation: string;
  readonly row: EntryRow;
}

/**
 * Consul writes such a request as bytes: the kind, then the structure. The entry in it is again bytes for some kinds. A text names
 * what has no place here.
 */
export function configEntryRequestOf(value: PackedValue, keepsTenants = false): ConfigEntryRequest | string {
  const [packedKind, packedRequest] = unpackFirst(bytesOf(new Map([['ConfigEntry', value]]), 'ConfigEntry'), 2);
  const name = String(packedKind);
  const request = membersOf(packedRequest, 'ConfigEntry');
  const members = entryMembers(request.get('Entry') ?? null);
  if (!keepsTenants && needsTenants(members)) return OTHER_TENANTS;
  const row = rowOf(name, members);
  return row ? { operation: textOf(request, 'Op'), row } : `configuration entries of kind ${name}`;
}

const entryMembers = (given: PackedValue): PackedMap =>
  membersOf(Buffer.isBuffer(given) ? unpackFirst(given, 1)[0] : given, 'ConfigEntry.Entry');

/** The row of an entry in an answer of Consul's servers. Undefined if it has no place here. */
export function entryRowOf(kind: string, entry: PackedValue): EntryRow | undefined {
  const members = entryMembers(entry);
  return needsTenants(members) ? undefined : rowOf(kind, members);
}

/** The community edition stores the namespaces of references, too, but ignores them. */
const needsTenants = (members: PackedMap): boolean =>
  !isDefaultTenant(tenantIn(members)) ||
  (isOfEnterprise(members) &&
    namesOtherTenant(plainJson(members), (name) => name !== '' && name.toLowerCase() !== DEFAULT_NAME));

function rowOf(name: string, members: PackedMap): EntryRow | undefined {
  const kind = kindNamed(name);
  if (!kind) return undefined;
  // Members that requests do not have are collected there, and mean nothing.
  const reading = new MapReading();
  const json = plainJson(members) as object;
  const plain = { ...kind.type.read(json, reading), Kind: name };
  if (reading.summary !== undefined) throw new ArchiveError(`ConfigEntry ${name}: ${reading.summary}`);
  const entry = needsTenants(members) ? qualifiedEntry(plain, json, tenantIn(members)) : plain;
  return {
    kind: name,
    name: entry.Name,
    value: entryText(entry),
    session: '',
    createIndex: indexOf(members, 'CreateIndex'),
    modifyIndex: indexOf(members, 'ModifyIndex'),
  };
}

/** Tribune stores an entry with tenants in the form that Consul Enterprise has, so it is read as a stored one. */
const qualifiedEntry = ({ Kind: kind, Name }: Entry, json: object, owner: Tenant): Entry =>
  entryOf({
    kind,
    name: qualify(owner, localName(Name)),
    value: JSON.stringify({ ...json, Partition: owner.partition }),
  });

/** As parsed JSON. All numbers in entries are floating-point numbers or small. */
export function plainJson(value: PackedValue): unknown {
  if (Buffer.isBuffer(value)) return textOrTime(value);
  if (typeof value === 'bigint') return Number(value);
  if (Array.isArray(value)) return (value as readonly PackedValue[]).map(plainJson);
  if (!(value instanceof Map)) return value;
  return Object.fromEntries([...(value as PackedMap)].map(([key, member]) => [key, plainJson(member)]));
}
