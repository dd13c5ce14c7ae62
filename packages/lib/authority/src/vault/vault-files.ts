// A token with operator:write chooses these paths, and also the address to which credentials are sent.
import { opendir, readFile, realpath, stat } from 'node:fs/promises';
import { join, resolve, sep } from 'node:path';
import { certificatesIn, fileErrorText } from '@tribune/platform';

/** Their parents also hold the secrets of other programs. */
const CREDENTIAL_DIRECTORIES: readonly string[] = ['/run/secrets/vault', '/var/run/secrets/vault'];
const FILE_BYTES_MAX = 1 << 20;
const ENTRIES_MAX = 1_000;

const isBelow = (directory: string, path: string): boolean => path.startsWith(directory + sep);

const opening = <T>(path: string, work: Promise<T>): Promise<T> =>
  work.catch((error: unknown) => Promise.reject(new Error(fileErrorText('open', path, error))));

/** Devices, pipes and the kernel's files, which report no size, count as empty: reading them might never end. */
async function textOf(path: string): Promise<string> {
  const status = await stat(path);
  return status.isFile() && status.size > 0 && status.size <= FILE_BYTES_MAX ? readFile(path, 'utf8') : '';
}

/** Reads a file that the server's own configuration names, or one that is in a directory for Vault's credentials. */
export async function readCredential(
  path: string,
  ownFiles: readonly string[],
  directories = CREDENTIAL_DIRECTORIES,
): Promise<string> {
  const allowed = ownFiles.includes(path) ? path : await opening(path, confined(resolve(path), directories));
  if (allowed === undefined)
    throw new Error(`${path} must be in ${directories[0]}, or be named in the server's own connect.ca_config`);
  return (await opening(path, textOf(allowed))).trim();
}

/** The name is checked first, so that an error does not tell which files exist elsewhere. */
async function confined(path: string, directories: readonly string[]): Promise<string | undefined> {
  const directory = directories.find((one) => isBelow(one, path));
  if (directory === undefined) return undefined;
  const real = await realpath(path);
  return isBelow(await realpath(directory), real) ? real : undefined;
}

/** Returns the certificates below a directory. They are only trusted, never sent, and no error names a file in it. */
export async function authoritiesIn(directory: string): Promise<string> {
  const paths = await opening(directory, firstPathsIn(directory));
  if (paths.length > ENTRIES_MAX) throw new Error(`CAPath ${directory} has more than ${ENTRIES_MAX} entries`);
  const found = new Set<string>();
  for (const path of paths) for (const one of certificatesIn(await textOf(path).catch(() => ''))) found.add(one);
  if (found.size === 0) throw new Error(`CAPath ${directory} has no readable certificate`);
  return [...found].join('');
}

async function firstPathsIn(directory: string): Promise<readonly string[]> {
  const [paths, directories] = [[] as string[], [directory]];
  for (const parent of directories)
    for await (const entry of await opendir(parent)) {
      const path = join(parent, entry.name);
      if (paths.push(path) > ENTRIES_MAX) return paths;
      if (entry.isDirectory()) directories.push(path);
    }
  return paths;
}
