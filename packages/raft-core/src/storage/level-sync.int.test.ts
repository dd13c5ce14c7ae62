/**
 * The log writes through a private method of `level`, so this shows that the option `sync` still reaches the disk. Linux counts
 * a page as written each time it becomes dirty: once for many small writes, or once for each if every one is synced.
 */
import { closeSync, existsSync, fdatasyncSync, mkdtempSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { skipUnless } from '@tribune/testkit';
import { LevelDatabase } from './level-database';

const BATCHES = 50;
const PAGE_BYTES = 4096;
const directory = mkdtempSync(join(tmpdir(), 'tribune-sync-'));

const pagesWritten = () => Number(/^write_bytes: (\d+)/m.exec(readFileSync('/proc/self/io', 'utf8'))![1]) / PAGE_BYTES;

/** Other systems, and file systems in memory, count nothing. */
function syncsAreCounted() {
  if (!existsSync('/proc/self/io')) return false;
  const file = openSync(join(directory, 'control'), 'w');
  const before = pagesWritten();
  for (let i = 0; i < 5; i++) {
    writeSync(file, 'x');
    fdatasyncSync(file);
  }
  closeSync(file);
  return pagesWritten() - before >= 5;
}

afterAll(() => rmSync(directory, { recursive: true, force: true }));

skipUnless(syncsAreCounted(), 'Linux (/proc) and a file system on a disk').test(
  'every batch of the log is synced',
  async () => {
    const database = await LevelDatabase.open(join(directory, 'log'));
    await database.batch().write(Buffer.from('head'));
    const before = pagesWritten();
    for (let i = 0; i < BATCHES; i++) await database.batch().write(Buffer.from('head'));
    const pages = pagesWritten() - before;
    await database.close();
    expect(pages).toBeGreaterThanOrEqual(BATCHES);
  },
);
