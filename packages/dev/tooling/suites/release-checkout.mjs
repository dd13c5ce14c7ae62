import { execFile, execFileSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root } from '../bin/installation.mjs';

const run = (command, args, cwd) => execFileSync(command, args, { cwd, stdio: ['ignore', 2, 2] });

const directoryOf = (commit) => join(tmpdir(), `tribune-${commit.slice(0, 12)}`);

/** Returns a built checkout of a commit. It is kept between runs, in the directory for temporary files. */
export function checkout(commit) {
  const directory = directoryOf(commit);
  const mark = join(directory, '.git/is-built');
  if (existsSync(mark)) return directory;
  if (!existsSync(directory)) run('git', ['clone', '--quiet', '--no-checkout', root, directory], root);
  run('git', ['checkout', '--quiet', commit], directory);
  run('npm', ['run', '--silent', 'build'], directory);
  writeFileSync(mark, '');
  return directory;
}

/**
 * The same in another process, so that this one can go on.
 *
 * @type {(commit: string) => Promise<string>}
 */
export async function checkoutMeanwhile(commit) {
  await promisify(execFile)(process.execPath, [import.meta.filename, commit], { maxBuffer: Infinity });
  return directoryOf(commit);
}

/** Makes the packages of a checkout that run on x64, and returns their directory. */
export function makePackages(directory) {
  run('npm', ['run', '--silent', 'package', '--', 'npm', 'x64', 'consul'], directory);
  return join(directory, 'dist/packages');
}

/** Returns the directory with the packages of a commit, which are made only once. */
export function packagesOf(commit) {
  const directory = join(directoryOf(commit), 'dist/packages');
  return existsSync(join(directory, 'SHA256SUMS')) ? directory : makePackages(checkout(commit));
}

if (import.meta.main) checkout(process.argv[2]);
