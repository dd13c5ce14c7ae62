import { createHash } from 'node:crypto';
import { ArchiveError } from './archive-error';

/**
 * The end of a snapshot file: an empty gzip member whose comment is the SHA-256 of all bytes before it. gzip and tar ignore it. It
 * detects every changed byte, also those that a decompressor ignores.
 */
function sealOf(sha256: Buffer): Buffer {
  const comment = Buffer.from(`tribune snapshot sha256 ${sha256.toString('hex')}\0`, 'latin1');
  return Buffer.concat([HEAD, comment, EMPTY]);
}

/** RFC 1952: magic, deflate, a comment follows, no time, no hint, system unknown. */
const HEAD = Buffer.from([0x1f, 0x8b, 8, 0x10, 0, 0, 0, 0, 0, 0xff]);
/** An empty final block, the CRC-32 and length of nothing. */
const EMPTY = Buffer.from([3, 0, 0, 0, 0, 0, 0, 0, 0, 0]);
const NOTHING = Buffer.alloc(0);
const SEAL_BYTES = sealOf(Buffer.alloc(32)).length;

export async function* sealed(file: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const hash = createHash('sha256');
  for await (const piece of file) {
    hash.update(piece);
    yield piece;
  }
  yield sealOf(hash.digest());
}

/** The bytes before the seal. Throws at the end if the checksum does not match, so the bytes must not be used before. */
export async function* unsealed(file: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const hash = createHash('sha256');
  let held: Buffer = NOTHING;
  for await (const piece of file) {
    // Only a short piece is copied.
    const [before, all] = piece.length < SEAL_BYTES ? [NOTHING, Buffer.concat([held, piece])] : [held, piece];
    const ready = all.subarray(0, Math.max(0, all.length - SEAL_BYTES));
    held = Buffer.from(all.subarray(ready.length));
    for (const part of [before, ready]) {
      hash.update(part);
      if (part.length > 0) yield part;
    }
  }
  if (!held.equals(sealOf(hash.digest())))
    throw new ArchiveError('the file is damaged or cut off: unexpected EOF, or its checksum is not that of its bytes');
}
