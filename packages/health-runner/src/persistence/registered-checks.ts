import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseExactJson, REGISTRATION_DIRECTORIES, type CheckDefinition, type JsonObject } from '@tribune/model';
import type { StoredCheck } from './agent-store';
import { checkFromConsul } from './consul-records';

/** Reads the checks that the API has registered at an agent. Unlike its store, this changes no file, so the agent may be running. */
export function registeredChecks(dataDir: string): readonly CheckDefinition[] {
  const folder = join(dataDir, REGISTRATION_DIRECTORIES.checks);
  return namesIn(folder).flatMap((name) => definitionIn(join(folder, name)) ?? []);
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
}

/** The agent skips a damaged file, too. It can also remove one at any time, and keeps directories beside them. */
function definitionIn(path: string): CheckDefinition | undefined {
  try {
    const file = parseExactJson(readFileSync(path, 'utf8')) as JsonObject;
    return ((checkFromConsul(file) ?? file).value as StoredCheck | undefined)?.definition;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EACCES') throw error;
    return undefined;
  }
}
