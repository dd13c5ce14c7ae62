import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Imports of every form, types included. */
const IMPORTED = /\b(?:from|import|require)\s*\(?\s*'(\.[^']*)'/g;
/** These layers of `catalog-api` contain the folders that count. */
const LAYERS = new Set(['core', 'http', 'http/areas']);

/** A folder; a file that is in none, or the module of a layer, as it puts the folders together. */
function folderOf(file: string): string {
  const parts = file.split(/[\\/]/);
  const depth = [1, 2].filter((length) => LAYERS.has(parts.slice(0, length).join('/'))).length + 1;
  if (parts.length === depth && file.endsWith('.module.ts')) return file;
  return parts.slice(0, Math.max(1, Math.min(parts.length - 1, depth))).join('/');
}

/** The folders of a package that cannot be put in an order: each of them imports another one. */
function ringIn(name: string): readonly string[] {
  const source = join(__dirname, '../../..', name, 'src');
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll('\\', '/'));
  const imports = new Map<string, Set<string>>();
  for (const file of files.filter((one) => /(?<!\.test)\.ts$/.test(one) && !one.startsWith('testing/'))) {
    const from = folderOf(file);
    const targets = imports.get(from) ?? new Set();
    imports.set(from, targets);
    for (const [, path] of readFileSync(join(source, file), 'utf8').matchAll(IMPORTED)) {
      const to = folderOf(`${join(dirname(file), path!)}.ts`);
      if (to !== from) targets.add(to);
    }
  }
  for (let size = -1; size !== imports.size;) {
    size = imports.size;
    for (const [folder, targets] of imports)
      if (![...targets].some((target) => imports.has(target))) imports.delete(folder);
  }
  return [...imports.keys()];
}

test.each(['catalog-api', 'lib/consul-data', 'lib/federation', 'launcher', 'lib/replica'])(
  'the folders of %s can be read in an order: no imports lead back',
  (name) => expect(ringIn(name)).toEqual([]),
);
