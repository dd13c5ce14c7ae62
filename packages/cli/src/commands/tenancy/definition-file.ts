import type { Readable } from 'node:stream';
import { hclText } from '@tribune/formats/file-text';
import { MapReading, type Type } from '@tribune/http-api/type';
import { withContext } from '../../errors/command-error';
import type { JsonObject } from '../../json/exact-json';
import { readPath } from '../../terminal/read-argument';

export type Definition = JsonObject & { readonly Name: string; readonly Partition?: string };

/** Reads a definition in HCL or JSON from a file, or from standard input for `-`. */
export async function readDefinition<T>(type: Type<T>, path: string, stdin: Readable): Promise<Definition> {
  const bytes = await withContext('Failed to load data', () => readPath(path, stdin));
  return withContext(`Failed to decode ${path === '-' ? 'standard input' : path}`, () => parse(type, bytes));
}

function parse<T>(type: Type<T>, bytes: Buffer): Definition {
  const { readSource } = require('@tribune/config') as typeof import('@tribune/config');
  const source = readSource({ name: '', format: 'hcl', text: hclText(bytes) });
  if ('problem' in source) throw new Error(source.problem);
  const reading = new MapReading();
  const value = type.read(source.tree, reading);
  const problems = [...reading.problems, ...reading.unknown.map((key) => `unknown key ${JSON.stringify(key)}`)];
  if (problems.length > 0) throw new Error(problems.join('; '));
  const definition = type.print(value, false) as Definition;
  if (definition.Name === '') throw new Error('the key "Name" is missing');
  return definition;
}
