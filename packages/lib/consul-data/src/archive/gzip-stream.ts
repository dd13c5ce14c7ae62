import { pipeline, Readable, type Duplex } from 'node:stream';
import { constants, createGunzip, createGzip } from 'node:zlib';
import { messageOf } from '@tribune/platform';
import { ArchiveError } from './archive-error';

/** Each piece is a job for another thread. With zlib's default of 16 KiB, handing them over takes longer than inflating them. */
const PIECE_BYTES = 512 * 1024;

/** On zlib's threads; the fastest level still halves keys and small values. */
export function gzipped(bytes: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  return through(bytes, createGzip({ level: constants.Z_BEST_SPEED, chunkSize: PIECE_BYTES }));
}

export async function* gunzipped(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  try {
    yield* through(bytes, createGunzip({ chunkSize: PIECE_BYTES }));
  } catch (error) {
    if (error instanceof ArchiveError) throw error;
    const reason = messageOf(error).replace('end of file', 'EOF');
    throw new ArchiveError(`failed to decompress snapshot: gzip: ${reason}`, error);
  }
}

/** A failure of the source ends the stream, whose reader gets it thrown. */
function through(bytes: AsyncIterable<Uint8Array>, transform: Duplex): AsyncIterable<Uint8Array> {
  pipeline(Readable.from(bytes, { objectMode: true, highWaterMark: 1 }), transform, () => undefined);
  return transform as AsyncIterable<Uint8Array>;
}
