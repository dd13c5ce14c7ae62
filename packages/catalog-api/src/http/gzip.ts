import { constants, gzip, gzipSync } from 'node:zlib';
import type { Account } from '@tribune/client-limits';
import { inClientsTurn } from './gzip-turns';

const FASTEST = { level: constants.Z_BEST_SPEED };
/** Longer bodies are compressed in another thread. For shorter ones that takes longer than the compression (0.1 ms). Bytes. */
const SYNC_BYTES_MAX = 16_384;

/** Shorter bodies are not compressed, as in Consul: they fit into one packet. Bytes. */
export const GZIP_BYTES_MIN = 1_400;

export function compress(bytes: Buffer | string, account?: Account): Buffer | Promise<Buffer> {
  if (bytes.length <= SYNC_BYTES_MAX) return gzipSync(bytes, FASTEST);
  return inClientsTurn(account, bytes.length, () => compressOffLoop(bytes));
}

/** Whether `Accept-Encoding` names gzip with a weight above zero. */
export function acceptsGzip(header: string | undefined): boolean {
  if (header === 'gzip') return true;
  if (header === undefined || !/gzip/i.test(header)) return false;
  for (const offer of header.split(',')) {
    const [coding, ...parameters] = offer.trim().split(/\s*;\s*/);
    if (coding?.toLowerCase() === 'gzip') return !parameters.some((parameter) => /^q=0(\.0{0,3})?$/.test(parameter));
  }
  return false;
}

function compressOffLoop(bytes: Buffer | string): Promise<Buffer> {
  return new Promise((resolve, reject) =>
    gzip(bytes, FASTEST, (error, packed) => (error ? reject(error) : resolve(packed))),
  );
}
