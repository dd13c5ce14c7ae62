import { MsgpackWriter, unpackFirst, type PackedMap, type PackedValue } from '@tribune/formats/msgpack';
import { formatGoDuration, parseGoDuration } from '@tribune/http-api';
import { packTime, unpackTime } from './go-time';

/**
 * What a Go type looks like in MessagePack and here. A structure is a table of its members, with the names they have in Consul. Here
 * it is an object with the same names, as in the JSON of the HTTP API: `write` takes parsed JSON, in which durations and times are
 * texts, bytes are in base64, and empty members are left out.
 */
export interface Form<T> {
  /** Absent members are empty, as in Go. */
  read(value: PackedValue | undefined): T;
  write(value: unknown, to: MsgpackWriter): void;
}
export type Read<F> = F extends Form<infer T> ? T : never;

/** A value that has another type than the structure says. */
export class FormError extends Error {
  override readonly name = 'FormError';
}

const isNothing = (value: unknown): value is null | undefined => value === null || value === undefined;

export const text: Form<string> = {
  read(value) {
    if (isNothing(value)) return '';
    if (Buffer.isBuffer(value)) return value.toString();
    throw new FormError('a text is expected');
  },
  write: (value, to) => void to.raw(isNothing(value) ? '' : String(value)),
};

/** A text that must not change on its way, such as the name of a key. */
export const exactText: Form<string> = {
  read(value) {
    const read = text.read(value);
    if (read.includes('\ufffd') && !Buffer.from(read).equals(value as Buffer))
      throw new FormError('a name is not UTF-8');
    return read;
  },
  write: text.write,
};

/** `null` and no bytes differ. */
export const bytes: Form<Buffer | null> = {
  read(value) {
    if (isNothing(value)) return null;
    if (Buffer.isBuffer(value)) return value;
    throw new FormError('bytes are expected');
  },
  write(value, to) {
    if (isNothing(value)) to.nil();
    else to.raw(typeof value === 'string' ? Buffer.from(value, 'base64') : (value as Uint8Array));
  },
};

export const flag: Form<boolean> = {
  read: (value) => value === true,
  write: (value, to) => void to.flag(value === true),
};

/** Up to 64 bits. */
export const integer: Form<number | bigint> = {
  read(value) {
    if (isNothing(value)) return 0;
    if (typeof value === 'bigint' || Number.isInteger(value)) return value as number | bigint;
    throw new FormError('an integer is expected');
  },
  write: (value, to) => void to.integer(typeof value === 'bigint' ? value : Math.trunc(Number(value ?? 0))),
};

export const float: Form<number> = {
  read(value) {
    if (isNothing(value)) return 0;
    if (typeof value === 'number' || typeof value === 'bigint') return Number(value);
    throw new FormError('a number is expected');
  },
  write: (value, to) => void to.float(Number(value ?? 0)),
};

export const nanoseconds: Form<number> = {
  read: (value) => Number(integer.read(value)),
  write: (value, to) => integer.write(typeof value === 'string' ? parseGoDuration(value) : value, to),
};

/** The same as a text, such as `10s`. */
export const duration: Form<string> = {
  read: (value) => formatGoDuration(nanoseconds.read(value)),
  write: nanoseconds.write,
};

export const time: Form<string> = {
  read: (value) => unpackTime(bytes.read(value) ?? Buffer.alloc(0)),
  write: (value, to) => void to.raw(packTime(typeof value === 'string' ? value : '')),
};

/** `null` and an empty list differ, here and for {@link map}. */
export const list = <T>(of: Form<T>): Form<readonly T[] | null> => ({
  read(value) {
    if (isNothing(value)) return null;
    if (Array.isArray(value)) return (value as readonly PackedValue[]).map((item) => of.read(item));
    throw new FormError('a list is expected');
  },
  write(value, to) {
    if (isNothing(value)) return void to.nil();
    const items = value as readonly unknown[];
    to.array(items.length);
    for (const item of items) of.write(item, to);
  },
});

/** `key`: of a structure that consists of a name, and stands for it. */
export const map = <T>(
  of: Form<T>,
  key?: Form<{ readonly Name: string }>,
): Form<Readonly<Record<string, T>> | null> => ({
  read(value) {
    if (isNothing(value)) return null;
    if (value instanceof Map) return objectOf(value as PackedMap, (member) => of.read(member));
    throw new FormError('a map is expected');
  },
  write(value, to) {
    if (isNothing(value)) return void to.nil();
    const members = Object.entries(value as object);
    to.map(members.length);
    for (const [name, member] of members) {
      if (key) key.write({ Name: name }, to);
      else to.raw(name);
      of.write(member, to);
    }
  },
});

/** A pointer in Go. */
export const optional = <T>(of: Form<T>): Form<T | null> => ({
  read: (value) => (isNothing(value) ? null : of.read(value)),
  write: (value, to) => (isNothing(value) ? void to.nil() : of.write(value, to)),
});

type Members = Readonly<Record<string, Form<unknown>>>;
export type Structure<M extends Members> = Form<{ readonly [Name in keyof M]: Read<M[Name]> }>;

/** Unknown members are skipped. All are written, sorted by name, as Consul does. */
export function structure<M extends Members>(members: M): Structure<M> {
  const names = Object.keys(members).sort();
  return {
    read(value) {
      if (!isNothing(value) && !(value instanceof Map)) throw new FormError('a structure is expected');
      const given = value as PackedMap | null | undefined;
      return Object.fromEntries(names.map((name) => [name, members[name]!.read(given?.get(name))])) as never;
    },
    write(value, to) {
      const given = (value ?? {}) as Readonly<Record<string, unknown>>;
      to.map(names.length);
      for (const name of names) members[name]!.write(given[name], to.raw(name));
    },
  };
}

/** A structure with a codec of its own: values one after the other, inside of bytes. */
export const sealed = (...parts: readonly Form<unknown>[]): Form<readonly unknown[]> => ({
  read(value) {
    const values = unpackFirst(bytes.read(value) ?? Buffer.alloc(0), parts.length);
    return parts.map((part, at) => part.read(values[at]));
  },
  write(value, to) {
    const inner = new MsgpackWriter();
    for (const [at, one] of (value as readonly unknown[]).entries()) parts[at]!.write(one, inner);
    to.raw(inner.finish());
  },
});

/** Members of one type. */
const all =
  <T>(of: Form<T>) =>
  <Name extends string>(...names: readonly Name[]): { readonly [N in Name]: Form<T> } =>
    Object.fromEntries(names.map((name) => [name, of])) as never;
export const texts = all(text);
export const flags = all(flag);
export const integers = all(integer);
export const floats = all(float);
export const durations = all(duration);

/** Any value, as Go reads it from JSON: all numbers are floats. */
export const anything: Form<unknown> = {
  read(value) {
    if (Buffer.isBuffer(value)) return value.toString();
    if (Array.isArray(value)) return anyList.read(value);
    return value instanceof Map ? anyMap.read(value) : (value ?? null);
  },
  write(value, to) {
    if (isNothing(value)) to.nil();
    else if (typeof value === 'string') to.raw(value);
    else if (typeof value === 'boolean') to.flag(value);
    else if (typeof value !== 'object') to.float(Number(value));
    else (Array.isArray(value) ? anyList : anyMap).write(value, to);
  },
};
const anyList = list(anything);
const anyMap = map(anything);

const objectOf = <T>(members: PackedMap, read: (member: PackedValue) => T): Readonly<Record<string, T>> =>
  Object.fromEntries([...members].map(([name, member]) => [name, read(member)]));
