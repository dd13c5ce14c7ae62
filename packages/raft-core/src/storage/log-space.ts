import { closeSync, openSync, readdirSync, writeSync } from 'node:fs';
import { join } from 'node:path';

const CHUNK = Buffer.alloc(512 * 1024);
/**
 * Linux caches a file in units as large as the writes that made it, and each sync works through a whole unit. Small units take
 * longer to make: they pay when so many batches fit into a chunk.
 */
const SMALL_UNITS = { bytes: 16 * 1024, fromBatches: 300 };
/**
 * The overhead of LevelDB is estimated: a write may need more than was reserved. LevelDB then extends the file itself.
 */
const USABLE_BYTES = 0.9 * CHUNK.byteLength;

/**
 * Keeps the file to which LevelDB writes its batches longer than its content. A synced write then changes no metadata of
 * the file system. Otherwise it waits for the file system's journal, and thereby for everything else that is being
 * written, such as LevelDB's tables.
 *
 * LevelDB writes at a position of its own, over the zeros, and its reader skips them (`kZeroType` in log_reader.cc).
 * Zeros are only ever appended by the file system (O_APPEND), so they cannot replace what LevelDB writes meanwhile.
 */
export class LogSpace {
  private leftBytes = 0;
  /** In the last chunk. */
  private batches = Infinity;

  constructor(private readonly directory: string) {}

  reserve(bytes: number): void {
    this.leftBytes -= bytes;
    this.batches++;
    // A large batch would use up the new space at once.
    if (this.leftBytes > 0 || bytes >= CHUNK.byteLength / 4) return;
    const unitBytes = this.batches >= SMALL_UNITS.fromBatches ? SMALL_UNITS.bytes : CHUNK.byteLength;
    this.batches = 0;
    this.leftBytes = USABLE_BYTES;
    try {
      this.extendNewestLog(unitBytes);
    } catch {
      // Without reserved space writes are slower. LevelDB reports a full disk itself.
    }
  }

  private extendNewestLog(unitBytes: number): void {
    const logs = readdirSync(this.directory).filter((name) => name.endsWith('.log'));
    const newest = logs.sort().at(-1);
    if (newest === undefined) return;
    const file = openSync(join(this.directory, newest), 'a');
    try {
      for (let at = 0; at < CHUNK.byteLength; at += unitBytes) writeSync(file, CHUNK, at, unitBytes);
    } finally {
      closeSync(file);
    }
  }
}
