// The index of a library loads all its files, and esbuild cannot leave any out. For the libraries that every agent loads, the bundle gets
// an index with only the names that are used.
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';

/** The package that depends on each CommonJS library. */
const OWNERS = { rxjs: 'catalog-api', 'rxjs/operators': 'catalog-api', 'prom-client': 'lib/platform' };
const NEST = ['@nestjs/common', '@nestjs/core'];

export const usedExports = (packages) => ({
  name: 'used-exports',
  setup(context) {
    const requireOf = (owner) => createRequire(join(packages, owner, 'package.json'));
    const folderOf = (name) => dirname(requireOf('catalog-api').resolve(name));
    const textOfNest = NEST.map((name) => textIn(folderOf(name), /\.js$/)).join('\n');
    const filter = new RegExp(`^(${[...NEST, ...Object.keys(OWNERS)].join('|')})$`);
    context.onResolve({ filter }, ({ path }) => ({ path, namespace: 'used' }));
    context.onResolve({ filter: /@nestjs.*\.js$/, namespace: 'used' }, ({ path }) => ({ path, sideEffects: false }));
    context.onLoad({ filter: /.*/, namespace: 'used' }, ({ path: library }) => {
      if (NEST.includes(library)) return { contents: flatIndexOf(folderOf(library)), resolveDir: folderOf(library) };
      const own = textIn(join(packages, OWNERS[library], 'src'), /(?<!\.test)\.ts$/);
      const names = new Set(importedNames(own + textOfNest, library));
      return { contents: indexOf(requireOf(OWNERS[library]), library, names), resolveDir: packages };
    });
    // Nest's HTTP application: requests have a router of our own (decision 0006).
    context.onLoad({ filter: /@nestjs[\\/]core[\\/]nest-application\.js$/ }, () => ({
      contents: 'export class NestApplication {}',
    }));
  },
});

/** Exports each name of Nest from the file that declares it. esbuild drops unused exports of this form, but never an `export *`. */
function flatIndexOf(folder) {
  const exportsOf = (file) => {
    const text = readFileSync(file, 'utf8');
    const sources = Array.from(text.matchAll(/^export [^;(]+ from '(.+)';/gm), ([, path]) => join(dirname(file), path));
    const declarations = text.matchAll(/^export (?:(?:const|var|class|(?:async )?function) (\w+)|\{ (\w+) \};)/gm);
    const own = Array.from(declarations, ([, name, listed]) => [name ?? listed, file]);
    return [...sources.flatMap(exportsOf), ...own];
  };
  const files = new Map(exportsOf(join(folder, 'index.js')));
  const lines = Array.from(files, ([name, file]) => `export { ${name} } from ${JSON.stringify(file)};`);
  return ["import 'reflect-metadata';", ...lines].join('\n');
}

const textIn = (folder, pattern) =>
  readdirSync(folder, { recursive: true })
    .filter((name) => pattern.test(name))
    .map((name) => readFileSync(join(folder, name), 'utf8'))
    .join('\n');

const importedNames = (text, library) =>
  Array.from(text.matchAll(`import \\{([^}]+)\\} from '${library}'`), ([, names]) => names.match(/\w+/g)).flat();

/** Each name of a CommonJS library is loaded at its first use. */
function indexOf(require, library, names) {
  const exported = require(library);
  const files = Object.values(require.cache).filter(({ filename }) => basename(filename) !== 'index.js');
  const sourceOf = (name) => {
    const whole = files.find(({ exports }) => exports === exported[name]);
    const file = whole ?? files.find(({ exports }) => exports?.[name] === exported[name]);
    if (!file) throw new Error(`no file of ${library} exports ${name}`);
    return `require(${JSON.stringify(file.filename)})${whole ? '' : `.${name}`}`;
  };
  // The others are types.
  const values = [...names].filter((name) => exported[name] !== undefined);
  return `module.exports = {${values.map((name) => `get ${name}() { return ${sourceOf(name)}; }`)}};`;
}
