import { kindNamed, textOf as entryText } from '@tribune/config-entry';
import { MapReading } from '@tribune/http-api';
import type { EntryRow } from '@tribune/state-store';
import { ArchiveError } from '../archive/archive-error';
import { unpackFirst } from '../archive/unpack';
import type { PackedMap, PackedValue } from '@tribune/platform/msgpack';
import { bytesOf, indexOf, membersOf, textOf } from './consul-json';
import { isOfOtherTenant, OTHER_TENANTS } from './consul-tenants';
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
export function configEntryRequestOf(value: PackedValue): ConfigEntryRequest | string {
  const [packedKind, packedRequest] = unpackFirst(bytesOf(new Map([['ConfigEntry', value]]), 'ConfigEntry'), 2);
  const name = String(packedKind);
  const request = membersOf(packedRequest, 'ConfigEntry');
  const members = entryMembers(request.get('Entry') ?? null);
  if (isOfOtherTenant(members)) return OTHER_TENANTS;
  const row = rowOf(name, members);
  return row ? { operation: textOf(request, 'Op'), row } : `configuration entries of kind ${name}`;
}

const entryMembers = (given: PackedValue): PackedMap =>
  membersOf(Buffer.isBuffer(given) ? unpackFirst(given, 1)[0] : given, 'ConfigEntry.Entry');

/** The row of an entry in an answer of Consul's servers. Undefined if it has no place here. */
export function entryRowOf(kind: string, entry: PackedValue): EntryRow | undefined {
  const members = entryMembers(entry);
  return isOfOtherTenant(members) ? undefined : rowOf(kind, members);
}

function rowOf(name: string, members: PackedMap): EntryRow | undefined {
  const kind = kindNamed(name);
  if (!kind) return undefined;
  // Members that requests do not have are collected there, and mean nothing.
  const reading = new MapReading();
  const entry = { ...kind.type.read(plainJson(members), reading), Kind: name };
  if (reading.summary !== undefined) throw new ArchiveError(`ConfigEntry ${name}: ${reading.summary}`);
  return {
    kind: name,
    name: entry.Name,
    value: entryText(entry),
    session: '',
    createIndex: indexOf(members, 'CreateIndex'),
    modifyIndex: indexOf(members, 'ModifyIndex'),
  };
}

/** As parsed JSON. All numbers in entries are floating-point numbers or small. */
export function plainJson(value: PackedValue): unknown {
  if (Buffer.isBuffer(value)) return textOrTime(value);
  if (typeof value === 'bigint') return Number(value);
  if (Array.isArray(value)) return (value as readonly PackedValue[]).map(plainJson);
  if (!(value instanceof Map)) return value;
  return Object.fromEntries([...(value as PackedMap)].map(([key, member]) => [key, plainJson(member)]));
}
