import { JsonReading, type Type } from '../type';
import { parseWithNumberLiterals } from './parse-json';

/** The JSON does not fit the type. */
export class DecodeError extends Error {
  override readonly name = 'DecodeError';
}

/** Throws a {@link DecodeError}, or a `JsonSyntaxError`. */
export function decodeJson<T>(text: string, type: Type<T>, isStrict: boolean, hasTenants = false): T {
  const reading = new JsonReading(isStrict, false, hasTenants);
  const value = type.read(parseWithNumberLiterals(text), reading);
  if (reading.firstProblem !== undefined) throw new DecodeError(reading.firstProblem);
  return value;
}
