import { slabsOfSmallValues } from '@tribune/platform';

const VIEWED_BYTES_MIN = 40;

const EMPTY = Buffer.alloc(0);
const slabs = slabsOfSmallValues();

/**
 * A copy that does not keep the surrounding message in memory. With one ArrayBuffer per value, a million small values
 * make every garbage collection slow. Freeing many at once can make the next large `malloc` take 800 ms (measured:
 * glibc keeps chunks of up to 128 bytes separate and merges all of them at once).
 */
export function ownedValue(view: Uint8Array): Uint8Array {
  return ownedSlice(view, 0, view.length);
}

/** The same for a part of `bytes`. */
export function ownedSlice(bytes: Uint8Array, from: number, to: number): Uint8Array {
  const length = to - from;
  if (length === 0) return EMPTY;
  const copy = slabs.allocate(length);
  // A loop is fast only for a few bytes, a view of the source to copy from only for more.
  if (length < VIEWED_BYTES_MIN) for (let i = 0; i < length; i++) copy[i] = bytes[from + i]!;
  else copy.set(new Uint8Array(bytes.buffer, bytes.byteOffset + from, length));
  return copy;
}

const ZERO = 0n;
/** Nearly all rows have no flags: they share one zero instead of having an object each. */
export const sharedFlags = (flags: bigint): bigint => (flags === ZERO ? ZERO : flags);
