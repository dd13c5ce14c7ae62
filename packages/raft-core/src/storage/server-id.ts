import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeFolder, type Random } from '@tribune/platform';
import { replaceFile } from './durable-file';

const FILE = 'node-id';

/**
 * The permanent identity of a server (R13): configured, or generated once and stored beside its log. A server whose
 * data directory was deleted gets a new identity and never takes part under the old one.
 */
export async function serverId(given: string, dataDir: string | undefined, random: Random): Promise<string> {
  if (given !== '') return given;
  if (dataDir === undefined) return random.uuid();
  const path = join(dataDir, FILE);
  const kept = await readFile(path, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return '';
    throw error;
  });
  return kept.trim() || keep(path, dataDir, random.uuid());
}

/** Durable before it is used. */
async function keep(path: string, dataDir: string, id: string): Promise<string> {
  makeFolder(dataDir);
  await replaceFile(path, `${id}\n`);
  return id;
}
