/** A value of HashiCorp's interpolation language. Integers are bigints, and floats are numbers. */
export type Value = string | bigint | number | boolean;

function mismatch(expected: string, value: Value): never {
  throw new Error(`expected ${expected} but found ${typeof value === 'string' ? JSON.stringify(value) : value}`);
}

/** Floats are written in Go's format `%g`. */
export function toText(value: Value): string {
  if (typeof value !== 'number' || Number.isNaN(value)) return String(value);
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf';
  const size = Math.abs(value);
  return size === 0 || (size >= 1e-4 && size < 1e6) ? String(value) : value.toExponential().replace(/\b\d$/, '0$&');
}

const INTEGER = /^([+-]?)(0x[\da-f]{1,16}|0b[01]{1,64}|0o?[0-7]{1,22}|[1-9]\d{0,18}|0)$/i;

export function toInteger(value: Value): bigint {
  if (typeof value === 'bigint') return value;
  if (typeof value === 'number' && Number.isFinite(value)) return BigInt.asIntN(64, BigInt(Math.trunc(value)));
  const [, sign, digits] = (typeof value === 'string' && INTEGER.exec(value)) || mismatch('an integer', value);
  const integer = BigInt(digits!.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
  return BigInt.asIntN(64, integer) === integer ? integer : mismatch('an integer', value);
}

const FLOAT = /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i;

function toFloat(value: Value): number {
  const isNumeric = typeof value === 'string' ? FLOAT.test(value) : typeof value !== 'boolean';
  return isNumeric ? Number(value) : mismatch('a number', value);
}

export function toBoolean(value: Value): boolean {
  if (typeof value === 'boolean') return value;
  if (typeof value === 'string' && /^(1|t|T|true|True|TRUE)$/.test(value)) return true;
  return typeof value === 'string' && /^(0|f|F|false|False|FALSE)$/.test(value) ? false : mismatch('a boolean', value);
}

function convertedLike(model: Value, value: Value): Value {
  if (typeof model === 'string') return toText(value);
  if (typeof model === 'boolean') return toBoolean(value);
  return typeof model === 'bigint' ? toInteger(value) : toFloat(value);
}

/** The branches of a condition get the type of the first one, unless that is a string. */
export const sameType = (first: Value, second: Value): readonly [Value, Value] =>
  typeof first === 'string' ? [convertedLike(second, first), second] : [first, convertedLike(first, second)];

export function calculate(operator: string, left: Value, right: Value): Value {
  if (operator === '==' || operator === '!=') return (left === convertedLike(left, right)) === (operator === '==');
  if (operator === '&&') return [left, right].map(toBoolean).every(Boolean);
  if (operator === '||') return [left, right].map(toBoolean).some(Boolean);
  if (typeof left === 'number' || typeof right === 'number') return ofFloats(operator, toFloat(left), toFloat(right));
  const result = ofIntegers(operator, toInteger(left), toInteger(right));
  return typeof result === 'bigint' ? BigInt.asIntN(64, result) : result;
}

function ofIntegers(operator: string, left: bigint, right: bigint): Value {
  if (operator === '+') return left + right;
  if (operator === '-') return left - right;
  if (operator === '*') return left * right;
  if (operator !== '/' && operator !== '%') return isOrdered(operator, left, right);
  if (right === 0n) throw new Error('divide by zero');
  return operator === '/' ? left / right : left % right;
}

function ofFloats(operator: string, left: number, right: number): Value {
  if (operator === '+') return left + right;
  if (operator === '-') return left - right;
  if (operator === '*') return left * right;
  if (operator === '%') return mismatch('integers', left);
  return operator === '/' ? left / right : isOrdered(operator, left, right);
}

const isOrdered = (operator: string, left: bigint | number, right: bigint | number): boolean =>
  (operator.endsWith('=') && left === right) || (operator.startsWith('<') ? left < right : left > right);
