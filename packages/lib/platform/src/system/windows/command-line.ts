import { spawn, type ChildProcess, type SpawnOptions } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, delimiter, resolve } from 'node:path';
import { CMD_OPTIONS } from '../programs';

const EXTENSIONS = ['.com', '.exe', '.bat', '.cmd'];

/** Starts a program, a batch file or a script for `cmd`. Node itself refuses the second, and escapes the quotes in the third. */
export function spawnAny(program: string, args: readonly string[], options: SpawnOptions): ChildProcess {
  const file = find(program) ?? program;
  if (/\.(bat|cmd)$/i.test(file))
    return spawnAny('cmd', [...CMD_OPTIONS, [file, ...args].map(quoted).join(' ')], options);
  if (args.slice(0, -1).join() !== CMD_OPTIONS.join()) return spawn(file, args, options);
  return spawn(file, [...CMD_OPTIONS, `"${args.at(-1)}"`], {
    ...options,
    argv0: quoted(file),
    windowsVerbatimArguments: true,
  });
}

/** Between quotes, `cmd` only replaces variables, as it does for Consul. */
const quoted = (word: string): string => (/^[\w.:/\\-]+$/.test(word) ? word : `"${word.replaceAll('"', '""')}"`);

/** Looks a program up in the PATH, with the extensions that may be left out. */
function find(program: string): string | undefined {
  const directories = basename(program) === program ? (process.env.PATH ?? '').split(delimiter).filter(Boolean) : ['.'];
  const hasExtension = EXTENSIONS.some((extension) => program.toLowerCase().endsWith(extension));
  const names = hasExtension ? [program] : EXTENSIONS.map((extension) => program + extension);
  return directories
    .flatMap((directory) => names.map((name) => resolve(directory, name)))
    .find((path) => existsSync(path));
}
