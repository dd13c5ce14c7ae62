import { schema, type JsonSchema } from '../description/json-schema';
import { Problem } from './reading';
import { misfit, numberText, scalar } from './scalar';
import type { Type } from './type';

const UINT64_MAX = 2n ** 64n - 1n;
const SIGNED = { min: -(2n ** 63n), max: 2n ** 63n - 1n, parser: 'ParseInt' };
const UNSIGNED = { min: 0n, max: UINT64_MAX, parser: 'ParseUint' };

/** Whole numbers for which the precision of JavaScript is enough, such as ports and weights. */
function whole(
  goName: string,
  { min, max, parser }: typeof SIGNED,
  json: JsonSchema<number | bigint>,
): Type<number, number | bigint, number> {
  return scalar(goName, 0, {
    schema: json,
    printedSchema: schema.integer,
    selector: { kind: 'int' },
    exact(given) {
      const exact = exactly(given, min, max);
      return typeof exact === 'bigint' ? Number(exact) : exact;
    },
    loose(given) {
      if (typeof given === 'number') return Math.trunc(given);
      if (typeof given === 'boolean') return Number(given);
      if (typeof given !== 'string') return undefined;
      return /^[+-]?\d*$/.test(given)
        ? Number(given)
        : new Problem(`cannot parse value as '${goName}': strconv.${parser}: invalid syntax`);
    },
  });
}

function exactly(given: unknown, min: bigint, max: bigint): bigint | Problem | undefined {
  const text = numberText(given);
  if (text === undefined) return undefined;
  const exact = /^-?[0-9]+$/.test(text) ? BigInt(text) : undefined;
  return exact !== undefined && exact >= min && exact <= max ? exact : misfit(text);
}

export const int = whole('int', SIGNED, schema.integer);
export const uint = whole('uint', UNSIGNED, schema.uint64);
/** A number of 0 to 255. */
export const uint8 = whole('uint8', { ...UNSIGNED, max: 255n }, schema.uint64);
export const uint32 = whole('uint32', { ...UNSIGNED, max: 2n ** 32n - 1n }, schema.integer);

/** All 64 bits. */
export const uint64: Type<bigint, number | bigint> = scalar('uint64', 0n, {
  schema: schema.uint64,
  exact: (given) => exactly(given, 0n, UINT64_MAX),
});

/** The same where the precision of JavaScript is enough. */
export const safeUint64 = whole('uint64', UNSIGNED, schema.integer);
/** A Raft index. Filters cannot select it. */
export const index: typeof safeUint64 = {
  ...safeUint64,
  schema: () => schema.uint64,
  selector: () => undefined,
  // No log is so long that it has an index beyond the exact numbers of JavaScript: it matches nothing.
  read: (given, reading) => Math.min(safeUint64.read(given, reading), Number.MAX_SAFE_INTEGER),
};

const decimal = (goName: string): Type<number, number, number> =>
  scalar(goName, 0, {
    schema: schema.number,
    exact(given) {
      const literal = numberText(given);
      if (literal === undefined) return undefined;
      const number = Number(literal);
      return Number.isFinite(number) ? number : misfit(literal);
    },
    loose(given) {
      const number = typeof given === 'string' || typeof given === 'boolean' ? Number(given) : given;
      if (typeof number !== 'number') return undefined;
      return Number.isFinite(number)
        ? number
        : new Problem(`cannot parse value as '${goName}': strconv.ParseFloat: invalid syntax`);
    },
  });

/** `33.33` stays `33.33` when it is printed. */
export const float32 = decimal('float32');
export const float64 = decimal('float64');
