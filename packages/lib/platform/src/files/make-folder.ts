import { mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

/**
 * Makes a folder and those above it. Node's own `recursive` never returns where the system answers "no such file" although the
 * parent is there, as below `/proc` or the folder of an automounter.
 */
export function makeFolder(path: string, mode = 0o777): void {
  try {
    mkdirSync(path, { mode });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') return requireFolder(path, error);
    const parent = dirname(path);
    if (statSync(parent, { throwIfNoEntry: false })) throw error;
    makeFolder(parent, mode);
    mkdirSync(path, { mode });
  }
}

function requireFolder(path: string, error: unknown): void {
  // Where the folder could not be made, that error says more than that it is missing.
  const throwIfNoEntry = (error as NodeJS.ErrnoException).code === 'EEXIST';
  if (!statSync(path, { throwIfNoEntry })?.isDirectory()) throw error;
}
