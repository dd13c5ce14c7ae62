import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';

/** Shorter data is written in less time than a compressor needs to start. */
export const COMPRESSED_BYTES_MIN = 32 << 10;
/** Longer data would block the event loop, and with it the heartbeats. */
const COMPRESSED_BYTES_MAX = 2 << 20;
/** Text in base64 shrinks to three quarters. */
const SHARE_MAX = 0.8;
/** A sample of random bytes has about 220 different values, and one of text fewer than 100. */
const SAMPLE = { bytes: 512, valuesMax: 180 };

/** Brotli's fastest mode is the fastest compressor that every supported version of Node has. */
const FASTEST = { params: { [constants.BROTLI_PARAM_QUALITY]: 0, [constants.BROTLI_PARAM_LGWIN]: 18 } };

/** Returns undefined unless the data is long, and shrinks by enough. */
export function compressed(bytes: Uint8Array): Uint8Array | undefined {
  if (bytes.length < COMPRESSED_BYTES_MIN || bytes.length > COMPRESSED_BYTES_MAX || looksRandom(bytes))
    return undefined;
  const result = brotliCompressSync(bytes, FASTEST);
  return result.length <= SHARE_MAX * bytes.length ? result : undefined;
}

/** Reverses {@link compressed}. */
export const decompressed = (bytes: Uint8Array): Buffer => brotliDecompressSync(bytes);

/** Encrypted and compressed data would take the compressor long, for nothing. */
function looksRandom(bytes: Uint8Array): boolean {
  const middle = bytes.length >>> 1;
  return new Set(bytes.subarray(middle, middle + SAMPLE.bytes)).size > SAMPLE.valuesMax;
}
