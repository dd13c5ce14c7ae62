import { closeSync, fsyncSync, openSync, renameSync } from 'node:fs';
import { open, rename } from 'node:fs/promises';
import { foregroundClock, sleep } from '../clock/clock';
import { IS_WINDOWS } from './system';
import { restrictAccess } from './windows/access-list';

/** Windows cannot replace a file while another program, such as a virus scanner, has it open. */
const RENAME_PAUSES_MS = IS_WINDOWS ? [10, 20, 50, 100, 300, 500, 1_000] : [];
const IN_USE = new Set(['EPERM', 'EACCES', 'EBUSY']);

function requireInUse(error: unknown): void {
  if (!IN_USE.has((error as NodeJS.ErrnoException).code ?? '')) throw error;
}

/** Gives a file or directory a new name, and replaces a file that has it. */
export async function renameFile(from: string, to: string): Promise<void> {
  for (const pauseMs of RENAME_PAUSES_MS) {
    if (await rename(from, to).then(() => true, requireInUse)) return;
    await sleep(foregroundClock, pauseMs);
  }
  await rename(from, to);
}

export function renameFileSync(from: string, to: string): void {
  for (const pauseMs of RENAME_PAUSES_MS) {
    try {
      return renameSync(from, to);
    } catch (error) {
      requireInUse(error);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
    }
  }
  renameSync(from, to);
}

/** Makes the content of a file durable. Windows does that only for a file that is open for writing. */
export async function syncFile(path: string): Promise<void> {
  const file = await open(path, IS_WINDOWS ? 'r+' : 'r');
  // Nothing was written through this handle, so nobody needs to wait until it is closed.
  await file.sync().finally(() => void file.close().catch(() => undefined));
}

/** Makes created, renamed and removed files in a directory durable: syncing a file does not sync its name. Windows cannot. */
export const syncDirectory = (path: string): Promise<void> => (IS_WINDOWS ? Promise.resolve() : syncFile(path));

export function syncDirectorySync(path: string): void {
  if (IS_WINDOWS) return;
  const directory = openSync(path, 'r');
  try {
    fsyncSync(directory);
  } finally {
    closeSync(directory);
  }
}

/** Keeps ordinary users out of a directory or a single file. File modes do that, except on Windows, which ignores modes. */
export function protectDirectory(path: string): void {
  if (IS_WINDOWS) restrictAccess(path);
}
