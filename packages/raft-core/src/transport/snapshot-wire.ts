import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import type { RaftProto, Received, Sent } from '@tribune/protocol';
import type { Server } from '../core/message';
import { factsFromWire, positionFromWire } from './message-wire';
import type { SnapshotHeader, SnapshotProgress } from './peer-transport';
import { integer, invalid, term as termOf } from './wire-fields';

export function headerToWire({
  from,
  to,
  term,
  meta,
  bytes,
  skipped,
  cluster = '',
  aclMode,
}: SnapshotHeader): Sent<RaftProto['SnapshotHeader']> {
  const { index, configuration } = meta;
  const position = { index, term: meta.term };
  const { needsAllVotes = false } = configuration;
  return {
    from,
    to,
    term,
    position,
    ...mutable(configuration),
    bytes,
    skipped: skipped?.chunks ?? 0,
    needsAllVotes,
    cluster,
    aclMode,
  };
}

export function headerFromWire(wire: Received<RaftProto['SnapshotHeader']> | null | undefined): SnapshotHeader {
  if (!wire) throw invalid('header', 'the first part must be the header');
  const { from, to, term, position, voters, outgoing, learners, bytes, needsAllVotes } = wire;
  const configuration = { ...mutable({ voters, outgoing, learners }), ...(needsAllVotes && { needsAllVotes }) };
  return {
    from,
    to,
    term: termOf(term, 'header.term'),
    meta: { ...positionFromWire(position, 'header.position'), configuration },
    bytes: integer(bytes, 'header.bytes'),
    ...factsFromWire(wire),
  };
}

export function progressToWire(progress: SnapshotProgress | undefined): Sent<RaftProto['SnapshotArrived']> {
  return { chunks: 0, bytes: 0, sha256: Buffer.alloc(0), ...progress };
}

export function progressFromWire({
  chunks,
  bytes,
  sha256,
}: Received<RaftProto['SnapshotArrived']>): SnapshotProgress | undefined {
  return chunks === 0 ? undefined : { chunks, bytes: integer(bytes, 'arrived.bytes'), sha256 };
}

/**
 * Header, chunks with checksums, end. Skips the chunks in `arrived` if they are the first ones of this snapshot;
 * otherwise everything is sent.
 */
export async function* partsToWire(
  header: SnapshotHeader,
  chunks: AsyncIterable<Uint8Array>,
  arrived: SnapshotProgress | undefined,
): AsyncGenerator<Sent<RaftProto['SnapshotPart']>> {
  const skipped = arrived && (await beginsWith(chunks, arrived)) ? arrived : undefined;
  yield { header: headerToWire({ ...header, skipped }) };
  let count = 0;
  let bytes = 0;
  for await (const data of chunks) {
    count++;
    bytes += data.byteLength;
    if (count > (skipped?.chunks ?? 0)) yield { chunk: { data, crc32: crc32(data), number: count } };
  }
  yield { end: { bytes, chunks: count } };
}

async function beginsWith(chunks: AsyncIterable<Uint8Array>, arrived: SnapshotProgress): Promise<boolean> {
  const hash = createHash('sha256');
  let count = 0;
  for await (const chunk of chunks) {
    hash.update(chunk);
    if (++count === arrived.chunks) return hash.digest().equals(arrived.sha256);
  }
  return false;
}

/**
 * The chunks after the header. Ends only after a valid end message and throws otherwise. Repeated chunks and chunks out
 * of order are refused like damaged ones.
 */
export async function* chunksFromWire(
  parts: AsyncIterator<Received<RaftProto['SnapshotPart']>>,
  skipped: Pick<SnapshotProgress, 'chunks' | 'bytes'> = { chunks: 0, bytes: 0 },
): AsyncGenerator<Uint8Array> {
  let { chunks: count, bytes } = skipped;
  for (;;) {
    const next = await parts.next();
    if (next.done) throw invalid('end', `the stream ended after ${bytes} bytes`);
    const { chunk, end } = next.value;
    if (end) {
      if (integer(end.bytes, 'end.bytes') !== bytes || end.chunks !== count) throw invalid('end', 'chunks are missing');
      return;
    }
    if (!chunk) throw invalid('part', 'the part is neither a chunk nor the end');
    if (crc32(chunk.data) !== chunk.crc32) throw invalid('chunk', `wrong checksum of chunk ${count}`);
    count++;
    if (chunk.number > 0 && chunk.number !== count)
      throw invalid('chunk', `received chunk ${chunk.number} instead of chunk ${count}`);
    bytes += chunk.data.byteLength;
    yield chunk.data;
  }
}

const plain = ({ id, address }: Server): Server => ({ id, address });

function mutable(configuration: {
  voters: readonly Server[];
  outgoing: readonly Server[];
  learners: readonly Server[];
}): {
  voters: Server[];
  outgoing: Server[];
  learners: Server[];
} {
  const { voters, outgoing, learners } = configuration;
  return { voters: voters.map(plain), outgoing: outgoing.map(plain), learners: learners.map(plain) };
}
