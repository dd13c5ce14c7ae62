import type { Value } from './functions';

export const isTrue = (value: Value): boolean => (typeof value === 'object' ? value.length > 0 : Boolean(value));

export function printed(value: Value): string {
  if (typeof value === 'object') throw new Error(`the result is a list of interfaces; end with | attr "address"`);
  return String(value);
}

const comparison =
  (holds: (a: Value, b: Value) => boolean) =>
  (a: Value, b: Value): boolean => {
    if (typeof a !== typeof b || typeof a === 'object') throw new Error('incompatible types for comparison');
    return holds(a, b);
  };

/** The functions that Go's `text/template` itself has. Each needs at least as many arguments as it declares. */
const BUILTINS: Readonly<Record<string, (...given: Value[]) => Value>> = {
  true: () => true,
  false: () => false,
  not: (value) => !isTrue(value),
  len: (value) => (typeof value === 'object' ? value.length : Buffer.byteLength(printed(value))),
  index(rows, at) {
    const row = typeof rows === 'object' && typeof at === 'number' ? rows[at] : undefined;
    if (!row) throw new Error(`index out of range: ${printed(at)}`);
    return [row];
  },
  eq: (a, b, ...more) => [b, ...more].some((other) => comparison((x, y) => x === y)(a, other)),
  ne: comparison((a, b) => a !== b),
  lt: comparison((a, b) => a < b),
  le: comparison((a, b) => a <= b),
  gt: comparison((a, b) => a > b),
  ge: comparison((a, b) => a >= b),
  // Go puts a space between two values only if neither is text.
  print: (...values) =>
    values
      .map(
        (value, at) =>
          (at > 0 && typeof value !== 'string' && typeof values[at - 1] !== 'string' ? ' ' : '') + printed(value),
      )
      .join(''),
  printf(format, ...values) {
    const text = printed(format).replace(/%.?/gs, (verb) => (verb === '%%' ? '%' : formatted(verb, values.shift())));
    if (values.length > 0) throw new Error('printf has more values than verbs');
    return text;
  },
};

function formatted(verb: string, value: Value | undefined): string {
  if (!['%s', '%d', '%v', '%q'].includes(verb)) throw new Error(`printf ${verb} is not supported in address templates`);
  if (value === undefined) throw new Error(`printf has no value for ${verb}`);
  return verb === '%q' ? JSON.stringify(printed(value)) : printed(value);
}

export const isBuiltin = (name: string): boolean => Object.hasOwn(BUILTINS, name);

export function callBuiltin(name: string, given: readonly Value[]): Value {
  const builtin = BUILTINS[name]!;
  if (given.length >= builtin.length) return builtin(...given);
  throw new Error(`wrong number of arguments for ${name}: want ${builtin.length}, got ${given.length}`);
}
