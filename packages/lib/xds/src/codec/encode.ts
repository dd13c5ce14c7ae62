import { ownedBuffer } from '@tribune/platform';
import { Writer } from 'protobufjs/minimal';
import type { Message } from '../resources/message';
import { invalid, messageNamed, valuesOf, type Field, type MessageType } from './types';
import { isWrapper, WELL_KNOWN } from './well-known';

const URL_PREFIX = 'type.googleapis.com/';
const ANY = 'google.protobuf.Any';
const FILTER_CHAIN = 'envoy.config.listener.v3.FilterChain';

/** How protobuf marks the length of a value: https://protobuf.dev/programming-guides/encoding/ */
const WIRE_TYPES = {
  bool: 0,
  int32: 0,
  int64: 0,
  uint32: 0,
  uint64: 0,
  double: 1,
  bytes: 2,
  string: 2,
  float: 5,
} as const;
type Scalar = keyof typeof WIRE_TYPES;
const VARINT = 0;
const DELIMITED = 2;

/** A member, its place in the message for errors, and its field. */
interface Member {
  readonly field: Field;
  readonly value: unknown;
  readonly path: string;
}

/** The bytes of a message in protobuf's JSON form. An error names the wrong member. */
export function encode(typeName: string, message: Message): Uint8Array {
  const writer = Writer.create();
  writeMembers(writer, messageNamed(typeName), message, '');
  return writer.finish();
}

function writeMembers(writer: Writer, type: MessageType, message: unknown, path: string): void {
  for (const member of membersOf(type, message, path)) writeMember(writer, member);
}

/** In the order of their numbers. Names can also be as in the `.proto` files: `connect_timeout`. */
function membersOf({ name: typeName, fields }: MessageType, message: unknown, path: string): readonly Member[] {
  const shortName = typeName.slice(typeName.lastIndexOf('.') + 1);
  if (typeof message !== 'object' || message === null || Array.isArray(message))
    throw invalid(`${path || shortName}: ${JSON.stringify(message)} is not an object`);
  const members: Member[] = [];
  for (const [name, value] of Object.entries(message)) {
    if (name === '@type' || value === undefined || value === null) continue;
    const own = path === '' ? name : `${path}.${name}`;
    const field =
      fields.get(name) ?? fields.get(name.replace(/_([a-z0-9])/g, (_, letter: string) => letter.toUpperCase()));
    if (!field) throw invalid(`${own}: ${shortName} has no such member`);
    members.push({ field, value, path: own });
  }
  return members.sort((a, b) => a.field.number - b.field.number);
}

function writeMember(writer: Writer, { field, value, path }: Member): void {
  if (field.keyType !== undefined) return writeMap(writer, field, field.keyType as Scalar, value, path);
  if (!field.isList) return writeField(writer, field, value, path);
  if (!Array.isArray(value)) throw invalid(`${path}: ${JSON.stringify(value)} is not a list`);
  const pathOf = (place: number): string => `${path}[${place}]`;
  if (wireTypeOf(field.type) === DELIMITED)
    return value.forEach((one, place) => writeField(writer, field, one, pathOf(place)));
  // Numbers stand together.
  if (value.length === 0) return;
  tag(writer, field.number, DELIMITED).fork();
  value.forEach((one, place) => writeValue(writer, field.type, one, pathOf(place)));
  writer.ldelim();
}

/** Each entry is a message with the key and the value. */
function writeMap(writer: Writer, { number, type }: Field, keyType: Scalar, map: unknown, path: string): void {
  if (typeof map !== 'object' || map === null || Array.isArray(map))
    throw invalid(`${path}: ${JSON.stringify(map)} is not an object`);
  for (const [key, value] of Object.entries(map)) {
    tag(writer, number, DELIMITED).fork();
    writeField(writer, { number: 1, type: keyType }, key, path);
    writeField(writer, { number: 2, type }, value, `${path}[${JSON.stringify(key)}]`);
    writer.ldelim();
  }
}

function writeField(
  writer: Writer,
  { number, type }: Pick<Field, 'number' | 'type'>,
  value: unknown,
  path: string,
): void {
  writeValue(tag(writer, number, wireTypeOf(type)), type, value, path);
}

const tag = (writer: Writer, number: number, wireType: number): Writer => writer.uint32((number << 3) | wireType);

const wireTypeOf = (type: string): number => WIRE_TYPES[type as Scalar] ?? (valuesOf(type) ? VARINT : DELIMITED);

function writeValue(writer: Writer, type: string, value: unknown, path: string): void {
  if (type === 'bytes') return void writer.bytes(Buffer.from(String(value), 'base64'));
  // Each scalar has a method of its name.
  if (type in WIRE_TYPES) return void (writer[type as Scalar] as (value: unknown) => Writer)(value);
  const values = valuesOf(type);
  if (values) return void writer.int32(numberOf(values, type, value, path));
  if (type === FILTER_CHAIN && typeof value === 'object' && value !== null)
    return void writer.bytes(chainBytes(value, path));
  writer.fork();
  if (type === ANY) writeAny(writer, value, path);
  else writeMembers(writer, messageNamed(type), plain(type, value, path), path);
  writer.ldelim();
}

const chains = new WeakMap<object, Uint8Array>();

/** Each proxy has a public listener of its own, but those of a service share the filter chains, which are most of it. */
function chainBytes(chain: object, path: string): Uint8Array {
  if (!chains.has(chain)) {
    const writer = Writer.create();
    writeMembers(writer, messageNamed(FILTER_CHAIN), chain, path);
    chains.set(chain, ownedBuffer(writer.finish()));
  }
  return chains.get(chain)!;
}

function numberOf(values: ReadonlyMap<string, number>, type: string, value: unknown, path: string): number {
  const number = typeof value === 'number' ? value : values.get(String(value));
  if (number === undefined)
    throw invalid(
      `${path}: ${JSON.stringify(value)} is none of the values of ${type.slice(type.lastIndexOf('.') + 1)}`,
    );
  return number;
}

/** The members of a message that is something else in JSON. */
const plain = (type: string, value: unknown, path: string): unknown =>
  isWrapper(type) ? { value } : (WELL_KNOWN[type]?.(value, path) ?? value);

function writeAny(writer: Writer, value: unknown, path: string): void {
  const url = (value as Message | null)?.['@type'];
  if (typeof url !== 'string') throw invalid(`${path}: "@type" is missing`);
  const type = messageNamed(url.slice(url.lastIndexOf('/') + 1));
  const isPlain = !isWrapper(type.name) && !WELL_KNOWN[type.name];
  const message = isPlain ? value : plain(type.name, (value as Message).value, path);
  tag(writer, 1, DELIMITED).string(URL_PREFIX + type.name);
  tag(writer, 2, DELIMITED).fork();
  writeMembers(writer, type, message, path);
  writer.ldelim();
}
