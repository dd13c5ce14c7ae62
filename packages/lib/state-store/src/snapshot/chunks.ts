import { declareSize } from '@tribune/platform';
import { TABLE_NAMES, type Tables } from '../tables/tables';
import { encodeDelta } from '../encoding/delta-codec';
import { encodeLevelMark, type LevelMark } from '../encoding/level-codec';
import { encodeStagingMark } from '../encoding/staging-codec';
import { joinVersioned } from '../encoding/packer';
import type { Delta } from '../view/delta';
import type { Staging } from './staging';

/**
 * Limits of a chunk, whichever is reached first. Encoding or decoding one takes about a millisecond, so a caller that
 * yields between chunks never blocks the event loop for long.
 */
export const CHUNK_BYTES_MAX = declareSize({ name: 'state-store.chunkBytes', default: 256 * 1024, min: 512 });
const CHUNK_ROWS_MAX = declareSize({ name: 'state-store.chunkRows', default: 256, min: 2 });

/** All rows as deltas, table by table in {@link TABLE_NAMES} order. */
export function* allRows(tables: Tables): Generator<Delta> {
  for (const table of TABLE_NAMES) {
    for (const row of tables.table(table).rows()) yield { table, op: 'put', row } as Delta;
  }
}

/** Encodes deltas in chunks within the limits; a row larger than {@link CHUNK_BYTES_MAX} has its own chunk. */
export function* encodeChunks(deltas: Iterable<Delta>): Generator<Uint8Array> {
  let parts: Uint8Array[] = [];
  let bytes = 1;
  for (const delta of deltas) {
    const part = encodeDelta(delta);
    if (
      CHUNK_ROWS_MAX.isReachedBy(parts.length) ||
      (parts.length > 0 && CHUNK_BYTES_MAX.isExceededBy(bytes + part.length))
    ) {
      yield joinVersioned(parts);
      parts = [];
      bytes = 1;
    }
    parts.push(part);
    bytes += part.length;
  }
  if (parts.length > 0) yield joinVersioned(parts);
}

/** Returns one chunk with the rows of all of these. Several are joined in `into`, which must be as long as all of them. */
export function joinChunks(chunks: readonly Uint8Array[], into: Uint8Array): Uint8Array {
  if (chunks.length === 1) return chunks[0]!;
  let length = 0;
  for (const chunk of chunks) {
    // Only the first keeps its version byte.
    const part = length === 0 ? chunk : chunk.subarray(1);
    into.set(part, length);
    length += part.length;
  }
  return into.subarray(0, length);
}

/** The complete state of a server: its level, the tables, and an unfinished restore. */
export function* stateChunks(mark: LevelMark, tables: Tables, staging: Staging | undefined): Generator<Uint8Array> {
  if (mark.level > 0) yield encodeLevelMark(mark);
  yield* encodeChunks(allRows(tables));
  if (!staging) return;
  yield encodeStagingMark(staging);
  yield* encodeChunks(allRows(staging.tables));
}
