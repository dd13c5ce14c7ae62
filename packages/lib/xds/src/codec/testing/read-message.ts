import { Enum, Field, MapField, Root, Type, type Namespace, type ReflectionObject } from 'protobufjs';
import { enums, messages } from '../definitions.json';
import { messageNamed, valuesOf, type Field as OwnField } from '../types';

let root: Root | undefined;

/** What Envoy reads from the bytes of a message. */
export function readMessage(type: string, bytes: Uint8Array): unknown {
  const found = (root ??= everything()).lookupType(type);
  return found.toObject(found.decode(bytes), { longs: Number, enums: String, bytes: String, json: true });
}

function everything(): Root {
  const all = new Root();
  // The names are sorted: what contains others comes first.
  for (const name of Object.keys(messages)) {
    const type = new Type(lastOf(name));
    for (const field of messageNamed(name).fields.values()) type.add(fieldOf(field));
    add(all, name, type);
  }
  for (const name of Object.keys(enums)) add(all, name, new Enum(lastOf(name), Object.fromEntries(valuesOf(name)!)));
  return all.resolveAll() as Root;
}

const lastOf = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

function add(all: Root, name: string, one: ReflectionObject): void {
  const parent = name.slice(0, name.lastIndexOf('.'));
  ((all.lookup(parent) as Namespace | null) ?? all.define(parent)).add(one);
}

function fieldOf({ name, number, type, isList, keyType }: OwnField): ReflectionObject {
  const of = type.includes('.') ? `.${type}` : type;
  return keyType === undefined
    ? new Field(name, number, of, isList ? 'repeated' : undefined)
    : new MapField(name, number, keyType, of);
}
