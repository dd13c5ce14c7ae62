import { closeSync, openSync, readdirSync, writeSync } from 'node:fs';
import { join } from 'node:path';

const RESERVED_BYTES = 512 * 1024;
/** Linux caches a file in units as large as the writes that made it, and each sync works through a whole unit. */
const ZEROS = Buffer.alloc(16 * 1024);
/**
 * The overhead of LevelDB is estimated: a write may need more than was reserved. LevelDB then extends the file itself.
 */
const USABLE_BYTES = 0.9 * RESERVED_BYTES;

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

  constructor(private readonly directory: string) {}

  reserve(bytes: number): void {
    this.leftBytes -= bytes;
    if (this.leftBytes > 0) return;
    this.leftBytes = USABLE_BYTES;
    try {
      this.extendNewestLog();
    } catch {
      // Without reserved space writes are slower. LevelDB reports a full disk itself.
    }
  }

  private extendNewestLog(): void {
    const logs = readdirSync(this.directory).filter((name) => name.endsWith('.log'));
    const newest = logs.sort().at(-1);
    if (newest === undefined) return;
    const file = openSync(join(this.directory, newest), 'a');
    try {
      for (let bytes = 0; bytes < RESERVED_BYTES; bytes += ZEROS.length) writeSync(file, ZEROS);
    } finally {
      closeSync(file);
    }
  }
}
