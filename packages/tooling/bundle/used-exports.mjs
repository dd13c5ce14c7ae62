// The index of a CommonJS library loads all its files, and esbuild cannot leave any out. For the libraries that every agent loads, the
// bundle gets an index with only the names that are used, each loaded at its first use.
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';

/** Who has each library, and what Nest's compiled files call it. */
const LIBRARIES = {
  '@nestjs/common': { owner: 'catalog-api', variable: 'common_1' },
  '@nestjs/core': { owner: 'catalog-api', variable: 'core_1' },
  rxjs: { owner: 'catalog-api', variable: 'rxjs_1' },
  'rxjs/operators': { owner: 'catalog-api', variable: 'operators_1' },
  'prom-client': { owner: 'platform' },
};

export const usedExports = (packages) => ({
  name: 'used-exports',
  setup(context) {
    const requireOf = (owner) => createRequire(join(packages, owner, 'package.json'));
    const nest = ['@nestjs/common', '@nestjs/core'].map((name) => dirname(requireOf('catalog-api').resolve(name)));
    const textOfNest = nest.map((folder) => textIn(folder, /\.js$/)).join('\n');
    const filter = new RegExp(`^(${Object.keys(LIBRARIES).join('|')})$`);
    context.onResolve({ filter }, ({ path }) => ({ path, namespace: 'used' }));
    context.onLoad({ filter: /.*/, namespace: 'used' }, ({ path: library }) => {
      const { owner, variable } = LIBRARIES[library];
      const own = importedNames(textIn(join(packages, owner, 'src'), /(?<!\.test)\.ts$/), library);
      const ofNest = variable ? Array.from(textOfNest.matchAll(`\\b${variable}\\.(\\w+)`), ([, name]) => name) : [];
      return { contents: indexOf(requireOf(owner), library, new Set([...own, ...ofNest])), resolveDir: packages };
    });
    // Nest's HTTP application: requests have a router of our own (decision 0006).
    context.onLoad({ filter: /@nestjs[\\/]core[\\/]nest-application\.js$/ }, () => ({ contents: '' }));
  },
});

const textIn = (folder, pattern) =>
  readdirSync(folder, { recursive: true })
    .filter((name) => pattern.test(name))
    .map((name) => readFileSync(join(folder, name), 'utf8'))
    .join('\n');

const importedNames = (text, library) =>
  Array.from(text.matchAll(`import \\{([^}]+)\\} from '${library}'`), ([, names]) => names.match(/\w+/g)).flat();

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
