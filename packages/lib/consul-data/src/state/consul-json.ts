import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import { JsonReading, NumberLiteral, type ParsedJson, type ParsedObject, type Type } from '@tribune/http-api';
import { ArchiveError } from '../archive/archive-error';
import { textOrTime } from './consul-time';

/** A value as parsed JSON, for the decoders of requests. Every Buffer in it must be a text or a time. */
export function jsonOf(value: PackedValue): ParsedJson {
  if (Buffer.isBuffer(value)) return textOrTime(value);
  if (typeof value === 'number' || typeof value === 'bigint') return new NumberLiteral(String(value));
  if (Array.isArray(value)) return (value as readonly PackedValue[]).map(jsonOf);
  if (!(value instanceof Map)) return value as null | boolean;
  return Object.fromEntries([...(value as PackedMap)].map(([key, member]) => [key, jsonOf(member)]));
}

export const objectOf = (value: PackedValue, what: string): ParsedObject =>
  jsonOf(membersOf(value, what)) as ParsedObject;

/** Reads Consul's structure with the type of the request that creates it. Members without a meaning there are ignored. */
export function readAs<T>(type: Type<T>, value: ParsedJson, what: string, hasTenants = false): T {
  const reading = new JsonReading(false, false, hasTenants);
  const read = type.read(value, reading);
  if (reading.firstProblem !== undefined) throw new ArchiveError(`${what}: ${reading.firstProblem}`);
  return read;
}

export function membersOf(value: PackedValue | undefined, what: string): PackedMap {
  if (value instanceof Map) return value as PackedMap;
  throw new ArchiveError(`${what} is not a structure`);
}

export function textOf(members: PackedMap, name: string): string {
  return bytesOf(members, name).toString();
}

const NOTHING = Buffer.alloc(0);

export function bytesOf(members: PackedMap, name: string): Buffer {
  const value = members.get(name) ?? NOTHING;
  if (Buffer.isBuffer(value)) return value;
  throw new ArchiveError(`${name} is neither text nor bytes`);
}

/** Unsigned 64 bits; 0 when it is absent. */
export function uint64Of(members: PackedMap, name: string): bigint {
  const value = members.get(name) ?? 0;
  if (typeof value === 'bigint' || (typeof value === 'number' && Number.isInteger(value))) {
    const exact = BigInt(value);
    if (exact >= 0n) return exact;
  }
  throw new ArchiveError(`${name} is not an unsigned number`);
}

/** The indexes of an object. */
export const indexesOf = (members: PackedMap): { readonly createIndex: number; readonly modifyIndex: number } => ({
  createIndex: indexOf(members, 'CreateIndex'),
  modifyIndex: indexOf(members, 'ModifyIndex'),
});

/** A Raft index. */
export function indexOf(members: PackedMap, name: string): number {
  const index = Number(uint64Of(members, name));
  if (Number.isSafeInteger(index)) return index;
  throw new ArchiveError(`${name} is too high`);
}
