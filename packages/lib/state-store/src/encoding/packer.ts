import { Packr, RESERVE_START_SPACE } from 'msgpackr';
import { CodedError, noteBuffer } from '@tribune/platform';

/**
 * Bytes of this package: one version byte, then MessagePack values one after another. Lists stand for records (see the
 * field order in the codecs): shorter and faster than maps, and open at the end for new fields.
 * - bigint ⇄ 64-bit integers, exact; numbers stay numbers.
 * - `copyBuffers`: a value that was read owns its memory and never pins the network buffer or log block around it.
 */
const settings = { useRecords: false, mapsAsObjects: true, useBigIntExtension: true } as const;
const packer = new Packr({ ...settings, copyBuffers: true });
/** Values are views of the message: for codecs that copy them, see `ownedValue`. */
const viewer = new Packr({ ...settings, copyBuffers: false });
/** For messages with a key `__proto__`, which the library renames when it creates objects. */
const mapPacker = new Packr({ ...settings, copyBuffers: true, mapsAsObjects: false });
const PROTO_KEY = Buffer.from('__proto__');

export const ENCODING_VERSION = 1;

export class EncodingError extends CodedError<{ readonly code: 'STATE_ENCODING'; readonly version?: number }> {}

/** A slice of a buffer that is shared with other encodings; it is never written again. */
export function packVersioned(value: unknown): Uint8Array {
  const bytes = packer.pack(value, RESERVE_START_SPACE + 1);
  bytes[0] = ENCODING_VERSION;
  return bytes;
}

export function pack(value: unknown): Uint8Array {
  return packer.pack(value);
}

export function unpackVersioned(bytes: Uint8Array): unknown {
  checkVersion(bytes);
  const message = bytes.subarray(1);
  return guarded(() => (mayHaveProtoKey(message) ? objectsFrom(mapPacker.unpack(message)) : packer.unpack(message)));
}

/** Binary values are views of `bytes`: copy those that are stored. */
export function viewVersioned(bytes: Uint8Array): unknown {
  checkVersion(bytes);
  return guarded(() => viewer.unpack(bytes.subarray(1)));
}

/**
 * Returns what `read` makes of each value after the version byte. Binary values are views, as in {@link viewVersioned}. If `hasNoMap`
 * holds for all values, their bytes are not searched for `__proto__`.
 */
export function viewEach<T>(
  bytes: Uint8Array,
  read: (value: unknown) => T,
  hasNoMap: (value: unknown) => boolean = () => false,
): T[] {
  checkVersion(bytes);
  if (bytes.length === 1) return [];
  const messages = bytes.subarray(1);
  return guarded(() => {
    const values: unknown[] = viewer.unpackMultiple(messages);
    const isExact = values.every(hasNoMap) || !mayHaveProtoKey(messages);
    return (isExact ? values : mapPacker.unpackMultiple(messages).map(objectsFrom)).map(read);
  });
}

/** Also finds the text in values; then decoding is slower, with the same result. */
const mayHaveProtoKey = (bytes: Uint8Array): boolean =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).includes(PROTO_KEY);

function objectsFrom(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(objectsFrom);
  if (!(value instanceof Map)) return value;
  return Object.fromEntries([...(value as Map<string, unknown>)].map(([key, member]) => [key, objectsFrom(member)]));
}

export function joinVersioned(parts: readonly Uint8Array[]): Uint8Array {
  let length = 1;
  for (const part of parts) length += part.length;
  const joined = new Uint8Array(Buffer.allocUnsafeSlow(length).buffer);
  noteBuffer(length);
  joined[0] = ENCODING_VERSION;
  let at = 1;
  for (const part of parts) {
    joined.set(part, at);
    at += part.length;
  }
  return joined;
}

function checkVersion(bytes: Uint8Array): void {
  const version = bytes[0];
  if (version === ENCODING_VERSION) return;
  throw new EncodingError(
    { code: 'STATE_ENCODING', version },
    `unknown encoding version ${version} (written by a newer version)`,
  );
}

function guarded<T>(read: () => T): T {
  try {
    return read();
  } catch (cause) {
    throw new EncodingError({ code: 'STATE_ENCODING' }, 'bytes are not a valid encoding', { cause });
  }
}
