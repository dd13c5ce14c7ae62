import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { findFiles, type AgentConfig, type Flags, type SourceFormat } from '@tribune/config';
import { messageOf } from '@tribune/platform';
import type { ConfigWatcherOptions } from '../host/config-watcher';

/** What `auto_reload_config` watches: the configuration files, and the certificates that the latest configuration names. */
export function watchedFiles(flags: Flags, latest: () => AgentConfig): Omit<ConfigWatcherOptions, 'changed'> {
  // `loadConfig` has checked the format.
  const format = (flags.format || undefined) as SourceFormat | undefined;
  return {
    paths: () => [...flags.paths, ...certificatePaths(latest())],
    content: () => JSON.stringify([findFiles(flags.paths, format), certificatePaths(latest()).map(contentOf)]),
  };
}

export function certificatePaths({ tls }: AgentConfig): readonly string[] {
  const paths = Object.values(tls).flatMap(({ caFile, caPath, certFile, keyFile }) => [
    caFile,
    caPath,
    certFile,
    keyFile,
  ]);
  return [...new Set(paths)].filter((path) => path !== '');
}

/** A file that cannot be read counts as changed, so that the reload reports it. */
function contentOf(path: string): unknown {
  try {
    if (!statSync(path).isDirectory()) return readFileSync(path, 'utf8');
    return readdirSync(path).map((name) => contentOf(join(path, name)));
  } catch (error) {
    return messageOf(error);
  }
}
