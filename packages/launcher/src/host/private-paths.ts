import { findFiles, type Flags } from '@tribune/config';
import { messageOf } from '@tribune/platform';
import { protectDirectory, SYSTEM } from '@tribune/platform/system';

/** Returns a warning if the agent may not protect the path. */
function protect(path: string, risk: string): readonly string[] {
  try {
    if (path !== '') protectDirectory(path);
    return [];
  } catch (error) {
    return [`other users may be able to ${risk}: ${messageOf(error)}`];
  }
}

export const protectDataFolder = (path: string): readonly string[] =>
  protect(path, 'read the keys and tokens in data_dir');

/** Whoever can add a file to the configuration can run commands as the agent. A file can have an access list of its own. */
export function protectConfiguration({ isDev, paths, format }: Flags): readonly string[] {
  if (isDev || SYSTEM.hasFileModes) return [];
  const files = findFiles(paths, format === '' ? undefined : 'hcl').sources.map(({ name }) => name);
  return [...new Set([...paths, ...files])].flatMap((path) => protect(path, 'read or change the configuration'));
}
