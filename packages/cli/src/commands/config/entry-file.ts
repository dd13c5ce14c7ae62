import type { Readable } from 'node:stream';
import { hclText } from '@tribune/formats/file-text';
import { withContext } from '../../errors/command-error';
import type { JsonObject } from '../../json/exact-json';
import { readPath } from '../../terminal/read-argument';

/** A configuration entry from a file. */
export interface EntryInFile {
  readonly kind: string;
  readonly name: string;
  /** With every member under its own name, whatever spelling the file has. */
  readonly entry: JsonObject;
}

/** Reads an entry in HCL or JSON from a file, or from standard input for `-`. */
export async function readEntryFile(path: string, stdin: Readable): Promise<EntryInFile> {
  const bytes = await withContext('Failed to load data', () => readPath(path, stdin));
  return withContext('Failed to decode config entry input', () => parseEntry(bytes));
}

export function parseEntry(bytes: Buffer): EntryInFile {
  const { readSource } = require('@tribune/config') as typeof import('@tribune/config');
  const { entryRequest, kindNamed } = require('@tribune/config-entry') as typeof import('@tribune/config-entry');
  const reading = readSource({ name: '', format: 'hcl', text: hclText(bytes) });
  if ('problem' in reading) throw new Error(`Failed to decode config entry input: ${reading.problem}`);
  const { tree } = reading;
  const name = tree['Kind'] ?? tree['kind'];
  if (name === undefined) throw new Error('Payload does not contain a kind/Kind key at the top level');
  if (typeof name !== 'string') throw new Error('Kind value in payload is not a string');
  const kind = kindNamed(name);
  if (!kind) throw new Error(`invalid config entry kind: ${name}`);
  // The servers decide whether the namespaces and partitions that it names can be used.
  const entry = entryRequest(kind, tree) as JsonObject | string;
  if (typeof entry === 'string') throw new Error(entry);
  return {
    kind: name,
    name: nameOf(name, entry['Name'] as string | undefined),
    entry: entry,
  };
}

/** Kinds with a single entry, which may be written without its name. */
const ONLY_NAMES: Readonly<Record<string, string>> = { 'proxy-defaults': 'global', mesh: 'mesh' };

export const nameOf = (kind: string, name: string | undefined): string => ONLY_NAMES[kind] ?? name ?? '';
