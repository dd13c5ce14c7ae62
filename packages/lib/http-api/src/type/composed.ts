import { present, schema, type JsonSchema } from '../description/json-schema';
import { sortedMap } from '../json/go-json';
import { isObject, type JsonObject, type JsonValue } from '../json/json-value';
import { put } from '../json/parse-json';
import { anything } from './scalars';
import { asItIs, type Type } from './type';

/** As in Go, null is a list, too. */
export function list<T, Given, Printed>(
  item: Type<T, Given, Printed>,
  goName = `[]${item.goName}`,
): Type<readonly T[] | null, readonly Given[] | null, readonly Printed[] | null> {
  const rules = { goName, item };
  return {
    goName,
    container: { kind: 'list', of: item },
    zero: null,
    schema: () => schema.nullable(schema.list(item.schema())),
    printedSchema: () => schema.nullable(schema.list(item.printedSchema())),
    selector(hasTenants) {
      const selector = item.selector(hasTenants);
      if (selector?.kind === 'string') return { kind: 'strings' };
      return selector?.kind === 'struct' ? { ...selector, kind: 'structs' } : undefined;
    },
    read: (given, reading) => (given === null ? null : reading.list(given, rules)),
    print:
      item.print === asItIs ? asItIs : (value, hasTenants) => value && value.map((one) => item.print(one, hasTenants)),
  };
}

/** Members of any name. They are printed in the order of Go. */
export function map<T, Given, Printed>(
  item: Type<T, Given, Printed>,
): Type<
  Readonly<Record<string, T>> | null,
  Readonly<Record<string, Given>> | null,
  Readonly<Record<string, Printed>> | null
> {
  const goName = `map[string]${item.goName}`;
  const rules = { goName, item };
  return {
    goName,
    container: { kind: 'map', of: item },
    zero: null,
    schema: () => schema.nullable(schema.map(item.schema())),
    printedSchema: () => schema.nullable(schema.map(item.printedSchema())),
    selector(hasTenants) {
      const selector = item.selector(hasTenants);
      return selector && { kind: 'map', item: selector };
    },
    read: (given, reading) => (given === null ? null : reading.map(given, rules)),
    print(value, hasTenants) {
      if (value === null || item.print === asItIs) return sortedMap(value);
      const printed: Record<string, unknown> = {};
      for (const key of Object.keys(value)) put(printed, key, item.print(value[key]!, hasTenants));
      return sortedMap(printed);
    },
  };
}

/** A pointer: null is not the zero value. */
export function nullable<T, Given, Printed>(
  type: Type<T, Given, Printed>,
): Type<T | null, Given | null, Printed | null> {
  return {
    ...type,
    container: { kind: 'pointer', of: type },
    zero: null,
    schema: () => schema.nullable(type.schema()),
    printedSchema: () => schema.nullable(type.printedSchema()),
    read: (given, reading) => (given === null ? null : type.read(given, reading)),
    print: (value, hasTenants) => value && type.print(value, hasTenants),
  };
}

/** The same, left out of answers when it is null. */
export const optional = <T, Given, Printed>(
  type: Type<T, Given, Printed>,
): Type<T | null, Given | null, Printed | undefined> => ({
  ...nullable(type),
  printedSchema: () => type.printedSchema() as JsonSchema<Printed | undefined>,
  print: (value, hasTenants) => ((value ?? null) === null ? undefined : type.print(value!, hasTenants)),
});

/** Left out of answers while it is empty: Go's `omitempty`. */
export const omitEmpty = <T, Given, Printed>(
  type: Type<T, Given, Printed>,
): Type<T, Given, NonNullable<Printed> | undefined> => ({
  ...type,
  printedSchema: () => present(type.printedSchema()) as JsonSchema<NonNullable<Printed> | undefined>,
  print: (value, hasTenants) => (isEmpty(value) ? undefined : type.print(value, hasTenants)),
});

/** A member that records of answers can lack. */
export const maybe: <T, Given, Printed>(
  type: Type<T, Given, Printed>,
) => Type<T | undefined, Given, NonNullable<Printed> | undefined> = omitEmpty;

/** Go never omits a struct, so a member of that type needs no {@link omitEmpty}. */
function isEmpty(value: unknown): boolean {
  if (typeof value !== 'object') return value === '' || value === 0 || value === false || value === undefined;
  if (value === null) return true;
  return Array.isArray(value) ? value.length === 0 : Object.keys(value).length === 0;
}

/** Printed as `empty` in place of null. */
export const filled = <T, Given, Printed>(
  type: Type<T, Given, Printed>,
  empty: NonNullable<Printed>,
): Type<T, Given, NonNullable<Printed>> => ({
  ...type,
  printedSchema: () => present(type.printedSchema()),
  print: (value, hasTenants) => type.print(value, hasTenants) ?? empty,
});

/** A member that has `value` if it is absent or null. */
export const preset = <T, Given, Printed>(
  type: Type<T, Given, Printed>,
  value: NonNullable<T>,
): Type<NonNullable<T>, Given, Printed> => ({
  ...type,
  zero: value,
  read: (given, reading) => (given === null ? value : (type.read(given, reading) ?? value)),
});

/** The same for lists, maps and pointers, from which null removes it. */
export const initially = <T, Given, Printed>(type: Type<T, Given, Printed>, value: T): Type<T, Given, Printed> => ({
  ...type,
  zero: value,
});

/** A record that is left out of answers while nothing in it is printed. */
export const omitUnset = <T, Given, Printed>(type: Type<T, Given, Printed>): Type<T, Given, Printed | undefined> => ({
  ...type,
  print(value, hasTenants) {
    const printed = type.print(value, hasTenants);
    return isEmpty(printed) ? undefined : printed;
  },
});

/** Filters cannot select it. */
export const unselected = <Described extends Type<unknown>>(type: Described): Described => ({
  ...type,
  selector: () => undefined,
});

/** With a description of what answers contain. */
export const described = <Described extends Type<unknown>>(description: string, type: Described): Described => ({
  ...type,
  printedSchema: () => schema.described(description, type.printedSchema()),
});

/** Read and selected, but not in answers. */
export const unprinted = <T, Given>(type: Type<T, Given>): Type<T | undefined, Given, undefined> => ({
  ...type,
  print: () => undefined,
  printedSchema: () => schema.nothing,
});

/** Stands once in the OpenAPI document, under this name, as a part of requests. */
export const titled = <Described extends Type<unknown>>(title: string, type: Described): Described => ({
  ...type,
  schema: () => schema.titled(title, type.schema()),
});

type Settings = Readonly<Record<string, JsonValue>> | null;
/** Settings that Consul does not know. Go prints maps in the order of their keys, at every depth. */
export const settings = { ...map(anything), print: sorted } as Type<
  Settings,
  Readonly<Record<string, unknown>> | null,
  Settings
>;

function sorted(value: JsonValue): JsonValue {
  if (Array.isArray(value)) return (value as readonly JsonValue[]).map(sorted);
  if (!isObject(value)) return value;
  const members = Object.entries(value as JsonObject).map(([name, one]) => [name, sorted(one)] as const);
  return sortedMap(Object.fromEntries(members));
}
