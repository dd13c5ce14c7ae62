import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { TOOLS } from './checkout.mjs';

/**
 * Unpacks a package of the registry into a temporary directory, from which `take` moves what it needs. An interrupted command
 * therefore leaves no half of a program in its place.
 *
 * @param {string} archive
 * @param {string} member the file or directory of the archive to unpack
 * @param {(path: string) => void} take
 * @returns {void}
 */
export function unpack(archive, member, take) {
  const unfinished = join(TOOLS, 'unfinished');
  rmSync(unfinished, { recursive: true, force: true });
  mkdirSync(unfinished, { recursive: true });
  try {
    // The tar of Git for Windows would take a drive letter for a host.
    copyFileSync(archive, join(unfinished, 'archive'));
    execFileSync('tar', ['-xzf', 'archive', member], { cwd: unfinished, stdio: 'pipe' });
    take(join(unfinished, member));
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
  }
}
