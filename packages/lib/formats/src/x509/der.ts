/**
 * Writes the elements of certificates (X.690). `asn1js`, which parses them, takes milliseconds to write one certificate, and a server
 * signs thousands in a row.
 */

/** These are the bytes of one element: its tag, its length and its content. */
export type Der = Uint8Array;

const CONTEXT = 0x80;
const CONSTRUCTED = 0x20;

function element(tag: number, ...content: readonly Uint8Array[]): Der {
  const length = content.reduce((sum, part) => sum + part.length, 0);
  const digits = length < 0x80 ? [] : digitsOf(length, 256);
  return Buffer.concat([Buffer.of(tag, digits.length === 0 ? length : 0x80 | digits.length, ...digits), ...content]);
}

/** The most significant digit comes first. */
const digitsOf = (number: number, base: number): number[] =>
  number < base ? [number] : [...digitsOf(Math.floor(number / base), base), number % base];

export const yes = (): Der => element(0x01, Buffer.of(0xff));
export const bits = (bytes: Uint8Array, unusedBits = 0): Der => element(0x03, Buffer.of(unusedBits), bytes);
export const octets = (bytes: Uint8Array): Der => element(0x04, bytes);
export const nothing = (): Der => element(0x05);
export const sequence = (...members: readonly Der[]): Der => element(CONSTRUCTED | 0x10, ...members);
/** DER sorts the members of a set, so this takes only one. */
export const set = (member: Der): Der => element(CONSTRUCTED | 0x11, member);

/** Context-specific tags stand around elements, or in the place of an element's own tag. */
export const tagged = (tag: number, ...members: readonly Der[]): Der =>
  element(CONTEXT | CONSTRUCTED | tag, ...members);
export const implicit = (tag: number, bytes: Uint8Array): Der => element(CONTEXT | tag, bytes);

/** Writes a positive number of any length. */
export function integer(hex: string): Der {
  const digits = hex.replace(/^0+(?=.)/, '');
  const bytes = Buffer.from(digits.length % 2 === 0 ? digits : `0${digits}`, 'hex');
  return bytes[0]! < 0x80 ? element(0x02, bytes) : element(0x02, Buffer.of(0), bytes);
}

/** The first two arcs share a number. Each number has digits to the base 128, of which all but the last are marked. */
export function oid(dotted: string): Der {
  const [first, second, ...others] = dotted.split('.').map(Number);
  const digits = [first! * 40 + second!, ...others].flatMap((arc) =>
    digitsOf(arc, 128).map((digit, place, all) => (place < all.length - 1 ? digit | 0x80 : digit)),
  );
  return element(0x06, Buffer.from(digits));
}

/** As in Go, this is a PrintableString if that has all characters, and a UTF8String otherwise. */
export const text = (value: string): Der =>
  element(/^[A-Za-z0-9 '()+,\-./:=?]*$/.test(value) ? 0x13 : 0x0c, Buffer.from(value));

/** UTCTime ends with the year 2049, and GeneralizedTime follows. Neither has fractions of a second (RFC 5280, 4.1.2.5). */
export function time(date: Date): Der {
  const digits = `${date.toISOString().replace(/\D/g, '').slice(0, 14)}Z`;
  return date.getUTCFullYear() < 2050
    ? element(0x17, Buffer.from(digits.slice(2)))
    : element(0x18, Buffer.from(digits));
}
