import { schema, type JsonSchema } from '../description/json-schema';
import { isObject, type JsonValue } from '../json/json-value';
import { NumberLiteral } from '../json/parse-json';
import { parseGoBool } from '../text/go-numbers';
import { formatGoDuration, goDurationProblem, parseGoDuration } from '../text/go-duration';
import { parseTime } from '../text/rfc3339';
import { Problem } from './reading';
import { numberText, scalar } from './scalar';
import { asItIs, type Type } from './type';

/** A text that has a type of its own in Go. */
export const named = (goName: string): Type<string, string> =>
  scalar(goName, '', {
    schema: schema.string,
    selector: { kind: 'string' },
    exact: (given) => (typeof given === 'string' ? given : undefined),
    loose(given) {
      if (typeof given === 'boolean') return given ? '1' : '0';
      return typeof given === 'string' ? given : typeof given === 'number' ? String(given) : undefined;
    },
  });
export const text = named('string');

/** One of several texts. */
export const oneOf = <const Value extends string>(...values: readonly [Value, ...Value[]]): Type<Value, Value> => ({
  ...(text as unknown as Type<Value, Value>),
  zero: values[0],
  printedSchema: () => schema.oneOf(...values),
});

export const bool: Type<boolean, boolean> = scalar('bool', false, {
  schema: schema.boolean,
  selector: { kind: 'bool' },
  exact: (given) => (typeof given === 'boolean' ? given : undefined),
  loose(given) {
    if (typeof given === 'boolean') return given;
    if (typeof given === 'number') return given !== 0;
    if (typeof given !== 'string') return undefined;
    const meant = given === '' ? false : parseGoBool(given);
    return meant ?? new Problem("cannot parse value as 'bool': strconv.ParseBool: invalid syntax");
  },
});

/** Go counts nanoseconds in 64 bits. */
const DURATION_END = 2 ** 63;

/** Consul's decoder of maps keeps values out of its error texts. */
const withoutValue = (problem: string): string =>
  problem.startsWith(UNKNOWN_UNIT) ? UNKNOWN_UNIT : problem.slice(0, problem.lastIndexOf(' '));
const UNKNOWN_UNIT = 'time: unknown unit';

const nanoseconds = (isEmptyAllowed: boolean): Type<number, string | number> =>
  scalar('time.Duration', 0, {
    schema: schema.duration,
    // As in Consul, other types of JSON are ignored.
    exact(given) {
      const literal = numberText(given);
      if (literal !== undefined) return Math.trunc(Number(literal));
      if (typeof given !== 'string' || (given === '' && isEmptyAllowed)) return 0;
      return parseGoDuration(given) ?? new Problem(goDurationProblem(given));
    },
    loose(given) {
      if (typeof given !== 'number' && typeof given !== 'string') return undefined;
      const ns = typeof given === 'number' ? Math.trunc(given) : Math.round(parseGoDuration(given) ?? NaN);
      if (Math.abs(ns) < DURATION_END) return ns;
      return new Problem(withoutValue(goDurationProblem(typeof given === 'number' ? '' : given)));
    },
  });

/** Nanoseconds, as text or as a number; printed as a number. */
export const duration = nanoseconds(true);
/** The same in Consul's client library, where an empty text is an error. */
export const readableDuration = nanoseconds(false);
/** Nanoseconds, printed as `1m30s`. */
export const printedAsText = (type: typeof duration): Type<number, string | number, string | undefined> => ({
  ...type,
  printedSchema: () => schema.string as JsonSchema<string | undefined>,
  print: (value) => (value === 0 ? undefined : formatGoDuration(value)),
});
export const durationText = printedAsText(duration);

/** A time in the form of RFC 3339, kept as it was written. */
export const time: Type<string, string> = scalar('time.Time', '', {
  schema: schema.time,
  exact(given) {
    if (typeof given !== 'string') return undefined;
    return parseTime(given) === undefined
      ? new Problem('parsing time as "2006-01-02T15:04:05Z07:00": cannot parse as "2006"')
      : given;
  },
});

/** Any JSON, with exact integers. */
export const anything: Type<JsonValue> = {
  goName: 'interface {}',
  zero: null,
  schema: () => schema.any,
  printedSchema: () => schema.any,
  selector: () => undefined,
  read: plain,
  print: asItIs,
};

function plain(given: unknown): JsonValue {
  if (given instanceof NumberLiteral) {
    const number = Number(given.text);
    return Number.isSafeInteger(number) || !/^-?[0-9]+$/.test(given.text) ? number : BigInt(given.text);
  }
  if (Array.isArray(given)) return given.map(plain);
  if (isObject(given)) return Object.fromEntries(Object.entries(given).map(([key, one]) => [key, plain(one)]));
  return given as string | boolean | number | bigint | null;
}
