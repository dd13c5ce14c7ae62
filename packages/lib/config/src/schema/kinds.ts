import type { PlainObject, PlainValue } from '@tribune/formats/hcl';
import { formatGoDuration, parseGoDuration } from '@tribune/http-api';
import type { Leaf, Reading } from './field';

export interface LeafOptions {
  /** The command-line flag that sets this key. */
  readonly flag?: string;
  readonly help?: string;
}
interface Range {
  readonly min?: number;
  readonly max?: number;
  /** What to do about a number below `min`. */
  readonly remedy?: string;
}

const problem = <T>(text: string): Reading<T> => ({ problem: text });
const value = <T>(read: T): Reading<T> => ({ value: read });
/** A wrong value as JSON, shortened, for error messages. */
export function shown(raw: PlainValue): string {
  const text = JSON.stringify(raw);
  return text.length > 60 ? `${text.slice(0, 57)}...` : text;
}

const expected = <T>(what: string, raw: PlainValue): Reading<T> => problem(`expected ${what}, got ${shown(raw)}`);
const SERVED = { kind: 'served' } as const;

function scalar<T>(
  expects: string,
  fallback: T,
  options: LeafOptions,
  readers: Pick<Leaf<T>, 'read' | 'readText'>,
): Leaf<T> {
  return { kind: 'leaf', expects, default: fallback, merge: 'replace', support: SERVED, ...readers, ...options };
}

export function bool(fallback: boolean, options: LeafOptions = {}): Leaf<boolean> {
  return scalar<boolean>('true or false', fallback, options, boolReaders);
}

/** A protection that Tribune lacks. An agent that started without it would be less safe than its file says. */
export function onlyFalse(why: string): Leaf<boolean> {
  const refuse = (read: Reading<boolean>): Reading<boolean> =>
    'value' in read && read.value ? problem(`must be false, because ${why}`) : read;
  const { read, readText } = boolReaders;
  return scalar<boolean>(
    'true or false',
    false,
    {},
    { read: (raw) => refuse(read(raw)), readText: (text) => refuse(readText(text)) },
  );
}

/** For keys whose default depends on other keys. */
export function optionalBool(options: LeafOptions = {}): Leaf<boolean | undefined> {
  return scalar<boolean | undefined>('true or false', undefined, options, boolReaders);
}

const TRUE = ['1', 't', 'T', 'true', 'TRUE', 'True'];
const FALSE = ['0', 'f', 'F', 'false', 'FALSE', 'False'];
const boolReaders = {
  read: (raw: PlainValue): Reading<boolean> => (typeof raw === 'boolean' ? value(raw) : expected('true or false', raw)),
  readText: (text: string): Reading<boolean> =>
    TRUE.includes(text) ? value(true) : FALSE.includes(text) ? value(false) : expected('true or false', text),
};

export function int(fallback: number, range: Range = {}, options: LeafOptions = {}): Leaf<number> {
  // Consul cuts off what follows the decimal point.
  const check = (raw: PlainValue): Reading<number> =>
    typeof raw === 'number' && Number.isSafeInteger(Math.trunc(raw))
      ? inRange(Math.trunc(raw), range)
      : expected('a whole number', raw);
  return scalar<number>('number', fallback, options, {
    read: check,
    readText: (text) => check(/^[+-]?\d+$/.test(text) ? Number(text) : text),
  });
}

/** 0 and negative numbers switch the listener off, as in Consul. */
export function port(fallback: number, options: LeafOptions = {}): Leaf<number> {
  const leaf = int(fallback, { max: 65535 }, options);
  const off = (reading: Reading<number>): Reading<number> =>
    'value' in reading ? value(reading.value > 0 ? reading.value : -1) : reading;
  return { ...leaf, read: (raw) => off(leaf.read(raw)), readText: (text) => off(leaf.readText!(text)) };
}

/** For ports whose default depends on other keys. */
export const optionalPort = (options: LeafOptions): Leaf<number | undefined> => ({
  ...(port(-1, options) as Leaf<number | undefined>),
  default: undefined,
});

export function float(fallback: number, range: Range = {}, options: LeafOptions = {}): Leaf<number> {
  return scalar<number>('number', fallback, options, {
    read: (raw) => (typeof raw === 'number' && Number.isFinite(raw) ? inRange(raw, range) : expected('a number', raw)),
  });
}

/** More than zero. */
export const positive = (fallback: number): Leaf<number> => {
  const leaf = float(fallback);
  const read = (raw: PlainValue): Reading<number> =>
    typeof raw === 'number' && raw <= 0 ? problem(`must be strictly positive, got ${raw}`) : leaf.read(raw);
  return { ...leaf, read };
};

function inRange(number: number, { min = -Infinity, max = Infinity, remedy }: Range): Reading<number> {
  if (number < min) return problem(`must be at least ${min}, got ${number}${remedy ? `: ${remedy}` : ''}`);
  return number > max ? problem(`must be at most ${max}, got ${number}`) : value(number);
}

export function text(
  fallback: string,
  options: LeafOptions = {},
  check?: (text: string) => string | undefined,
): Leaf<string> {
  const read = (raw: PlainValue): Reading<string> => {
    if (typeof raw !== 'string') return expected('a string', raw);
    const wrong = check?.(raw);
    return wrong === undefined ? value(raw) : problem(`${wrong}, got ${shown(raw)}`);
  };
  return scalar<string>('string', fallback, options, { read, readText: read });
}

/** A text that no message shows. */
export function secret(options: LeafOptions = {}, check?: (text: string) => string | undefined): Leaf<string> {
  const read = (raw: PlainValue): Reading<string> => {
    const wrong = typeof raw === 'string' ? check?.(raw) : 'expected a string';
    return wrong === undefined ? value(raw as string) : problem(wrong);
  };
  return scalar<string>('string', '', options, { read, readText: read });
}

/** For keys whose default depends on other keys. */
export const optionalText = (): Leaf<string | undefined> => ({
  ...(text('') as Leaf<string | undefined>),
  default: undefined,
});

export const choice = (fallback: string, allowed: readonly string[], options: LeafOptions = {}): Leaf<string> =>
  text(fallback, options, (given) =>
    allowed.includes(given.toLowerCase())
      ? undefined
      : `must be one of ${allowed.map((one) => one || '""').join(', ')}`,
  );

/** A Go duration (`10s`, `1m30s`), kept in milliseconds. `min` and the default are Go durations too. */
export function duration(fallback: string, min = '0s', options: LeafOptions = {}): Leaf<number> {
  const leastMs = msOf(min);
  const read = (raw: PlainValue): Reading<number> => {
    const ms = typeof raw === 'string' ? msOf(raw) : undefined;
    if (ms === undefined) return expected('a duration such as "10s" or "1m30s"', raw);
    return ms < leastMs! ? problem(`must be at least ${min}, got ${formatGoDuration(ms * 1e6)}`) : value(ms);
  };
  return scalar<number>('duration', msOf(fallback)!, options, { read, readText: read });
}

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

/** Bytes, or a text with a unit such as `512MiB`. `min` and the default are such texts too. */
export function size(fallback: string, min: string): Leaf<number> {
  const read = (raw: PlainValue): Reading<number> => {
    const bytes = typeof raw === 'number' ? raw : typeof raw === 'string' ? bytesOf(raw) : undefined;
    if (bytes === undefined || !Number.isSafeInteger(bytes)) return expected('a size such as "512MiB"', raw);
    return bytes < bytesOf(min)! ? problem(`must be at least ${min}, got ${shown(raw)}`) : value(bytes);
  };
  return scalar<number>('size', bytesOf(fallback)!, {}, { read, readText: read });
}

function bytesOf(text: string): number | undefined {
  const [, digits, unit = 'B'] = /^(\d+) ?([KMGT]iB|B)?$/.exec(text) ?? [];
  return digits === undefined ? undefined : Number(digits) * 1024 ** UNITS.indexOf(unit);
}

/** For keys whose default is not Consul's, or none: undefined when not given. */
export const optionalDuration = (min: string): Leaf<number | undefined> => ({
  ...(duration(min, min) as Leaf<number | undefined>),
  default: undefined,
});

function msOf(given: string): number | undefined {
  const ns = parseGoDuration(given);
  return ns === undefined ? undefined : ns / 1e6;
}

/** `10.0.0.1, 10.0.0.2` has two texts. Templates and the settings of cloud providers have commas of their own. */
const separated = (text: string): readonly string[] => (/[={]/.test(text) ? [text] : text.split(/\s*,\s*/));

export function texts(
  options: LeafOptions = {},
  check?: (text: string) => string | undefined,
): Leaf<readonly string[]> {
  const read = (raw: PlainValue): Reading<readonly string[]> => {
    // Older Consul versions accepted a single text for a list of one. People write several into it.
    const list = typeof raw === 'string' ? separated(raw) : raw;
    if (!Array.isArray(list) || !list.every((one): one is string => typeof one === 'string'))
      return expected('a list of strings', raw);
    const wrong = list.map((one) => ({ one, why: check?.(one) })).find(({ why }) => why !== undefined);
    return wrong ? problem(`${wrong.why}, got ${shown(wrong.one)}`) : value(list);
  };
  return {
    kind: 'leaf',
    expects: 'list of strings',
    default: [],
    merge: 'append',
    support: SERVED,
    read,
    readText: (one) => read([one]),
    ...options,
  };
}

export type TextMap = Readonly<Record<string, string>>;

export function textMap(options: LeafOptions = {}): Leaf<TextMap> {
  return {
    kind: 'leaf',
    expects: 'object of strings',
    default: {},
    merge: 'union',
    support: SERVED,
    read(raw) {
      // HCL has blocks as a list of one; some programs write an empty map as `[]`.
      const map = Array.isArray(raw) && raw.length < 2 ? ((raw[0] ?? {}) as PlainValue) : raw;
      if (!isObject(map)) return expected('an object of strings', raw);
      const pairs = Object.entries(map).map(([key, one]) => [
        key,
        (Array.isArray(one) && one.length === 1 ? (one[0] as PlainValue) : one) ?? '',
      ]);
      const wrong = pairs.find(([, one]) => typeof one !== 'string');
      return wrong
        ? problem(`${shown(wrong[0]!)}: expected a string, got ${shown(wrong[1]!)}`)
        : value(Object.fromEntries(pairs) as TextMap);
    },
    readText(given) {
      const colon = given.indexOf(':');
      return colon < 1 ? expected('key:value', given) : value({ [given.slice(0, colon)]: given.slice(colon + 1) });
    },
    ...options,
  };
}

/** Objects that another decoder reads (services, checks, watches), kept as they were given. A single object is a list of one. */
export function objects(): Leaf<readonly PlainObject[]> {
  return {
    kind: 'leaf',
    expects: 'list of objects',
    default: [],
    merge: 'append',
    support: SERVED,
    read(raw) {
      const list = isObject(raw) ? [raw] : raw;
      return Array.isArray(list) && list.every(isObject)
        ? value(list as readonly PlainObject[])
        : expected('a list of objects', raw);
    },
  };
}

/** As `objects`, but each source has one at most. `plural` is the key for several. */
export function object(plural: string): Leaf<readonly PlainObject[]> {
  const leaf = objects();
  return {
    ...leaf,
    expects: 'object',
    read: (raw) =>
      Array.isArray(raw) && raw.length > 1
        ? problem(`given ${raw.length} times, one is allowed; use ${plural} for several`)
        : leaf.read(raw),
  };
}

/** A part of the configuration whose inside is of no interest here. */
export function opaque(): Leaf<PlainValue> {
  return {
    kind: 'leaf',
    expects: 'anything',
    default: null,
    merge: 'replace',
    support: SERVED,
    read: (raw) => value(raw),
  };
}

export const isObject = (raw: unknown): raw is PlainObject =>
  typeof raw === 'object' && raw !== null && !Array.isArray(raw);
