import { MapReading, type Type } from '@tribune/http-api';

/** The arguments of an extension, as a client wrote them. */
export type Arguments = Readonly<Record<string, unknown>>;

/** What is wrong with the arguments of one kind of extension. */
export type ArgumentsCheck = (given: Arguments) => string | undefined;

const CANNOT_DECODE = 'error decoding extension arguments: ';

/** A check of arguments that have the right types. Consul sets `prefix` before problems with the types. */
export const checkOf =
  <T>(type: Type<T>, problemOf: (value: T) => string | undefined, prefix = CANNOT_DECODE): ArgumentsCheck =>
  (given) => {
    const reading = new MapReading(false);
    const value = type.read(given, reading);
    return reading.summary === undefined ? problemOf(value) : `${prefix}${reading.summary}`;
  };

/** The texts without those that are missing. */
export const present = (texts: readonly (string | false | null | undefined)[]): readonly string[] =>
  texts.filter((text) => typeof text === 'string');
