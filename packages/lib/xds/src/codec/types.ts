import { CodedError } from '@tribune/platform';
import { enums, messages } from './definitions.json';

/** A configuration does not fit Envoy's definitions. */
export class MessageError extends CodedError<{ code: 'MESSAGE_INVALID' }> {}

export const invalid = (problem: string): MessageError => new MessageError({ code: 'MESSAGE_INVALID' }, problem);

export interface Field {
  readonly name: string;
  readonly number: number;
  /** A scalar such as `uint32`, or the full name of a message or enumeration. */
  readonly type: string;
  readonly isList: boolean;
  /** Of a map. */
  readonly keyType: string | undefined;
}

export interface MessageType {
  readonly name: string;
  readonly fields: ReadonlyMap<string, Field>;
}

const MESSAGES: Readonly<Record<string, string>> = messages;
const ENUMS: Readonly<Record<string, string>> = enums;
/** Those that were used. A proxy needs 60 of 1200. */
const messageTypes = new Map<string, MessageType>();
const enumValues = new Map<string, ReadonlyMap<string, number>>();

/** A message of Envoy's by its full name. */
export function messageNamed(name: string): MessageType {
  const text = Object.hasOwn(MESSAGES, name) ? MESSAGES[name] : undefined;
  if (text === undefined) throw invalid(`${JSON.stringify(name)} is not the name of a message of Envoy's`);
  return remembered(messageTypes, name, () => ({ name, fields: new Map(parts(text).map(fieldOf)) }));
}

/** The numbers of an enumeration by name. Undefined for everything else. */
export function valuesOf(type: string): ReadonlyMap<string, number> | undefined {
  const text = ENUMS[type];
  if (text === undefined) return undefined;
  return remembered(
    enumValues,
    type,
    () => new Map(parts(text).map(([name, value]) => [name!, Number(value)] as const)),
  );
}

/** `bin/definitions.mjs` describes the format. */
const parts = (text: string): readonly (readonly string[])[] =>
  text === '' ? [] : text.split(',').map((part) => part.split(' '));

function fieldOf([name = '', number, kind = '']: readonly string[]): readonly [string, Field] {
  const [, list, keyType, type = ''] = /^(\*?)(?:(\w+)>)?(.*)$/.exec(kind)!;
  return [name, { name, number: Number(number), type, isList: list === '*', keyType }];
}

function remembered<T>(known: Map<string, T>, name: string, make: () => T): T {
  let one = known.get(name);
  if (one === undefined) known.set(name, (one = make()));
  return one;
}
