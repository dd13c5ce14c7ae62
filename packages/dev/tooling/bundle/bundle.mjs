// Makes `dist/` from the TypeScript sources: the `tribune` command in one file, the services in another, and beside them
// what they need. They start in a third of the time that 1,500 single modules take. The folder can be copied anywhere.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildUi } from '../../../web-ui/bin/build.mjs';
import { buildInfo } from './build-info.mjs';

const here = dirname(fileURLToPath(import.meta.url));
const root = join(here, '../../../..');
const packages = join(root, 'packages');
const sourceFolders = () =>
  globSync('{*,lib/*}/src', { cwd: packages })
    .sort()
    .map((path) => join(packages, path));
const output = join(root, 'dist');

/** Programs beside the command: their names, and the modules that start them. */
const SERVICES = {
  gossip: '@tribune/launcher/service',
  'raft-core': '@tribune/launcher/service',
  'health-runner': '@tribune/launcher/service',
  'catalog-api': '@tribune/launcher/service',
  'dns-gateway': '@tribune/launcher/service',
  xds: '@tribune/launcher/xds',
  piece: '@tribune/launcher/piece',
};

/**
 * Packages that some commands take from the file of the services, so that all others start without them. They are dependencies of
 * `launcher`, where that file begins.
 */
const SHARED = [
  'acl',
  'catalog-api',
  'cloud',
  'config',
  'config-entry',
  'consul-data',
  'formats/x509',
  'launcher',
  'model',
  'platform',
  'protocol',
  'state-store',
];

/**
 * `load-bundle.cjs` gets the function and calls it; for Node the file is a module like any other. V8 can use the text as it was read, where
 * Node would make a copy to put its own function around it.
 */
const AS_FUNCTION = {
  banner: {
    js: "(typeof module === 'object' ? (run) => run(exports, require, module, __filename, __dirname) : (run) => run)(function (exports, require, module, __filename, __dirname) {",
  },
  footer: { js: '});' },
};

/** Parts of Nest and grpc-js that are loaded only where they are installed; they are not. */
const ABSENT = ['@nestjs/microservices', '@nestjs/websockets', '@nestjs/platform-express', 'class-*', '@fastify/*'];

/** Bundles when a source has changed, or when it is forced to. */
export async function makeBundle({ isForced = false } = {}) {
  if (isForced || sourcesChangedAt() > changedAt(join(output, 'services.js'))) await replaceBundle();
  makeCodeCache();
  const { fullVersion: version, revision, date } = buildInfo();
  writeFileSync(join(output, 'build.json'), `${JSON.stringify({ version, revision, date })}\n`);
}

async function replaceBundle() {
  console.error('Building...');
  const folder = `${output}.new`;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  await Promise.all([bundle(folder), buildUi(join(folder, 'ui'))]);
  copyFiles(folder);
  // If the removal is interrupted, the rest must not look like a current bundle.
  rmSync(join(output, 'services.js'), { force: true });
  rmSync(output, { recursive: true, force: true });
  renameSync(folder, output);
}

/** A code cache fits one version of Node, so a build with another version makes it again. */
function makeCodeCache() {
  const record = join(output, 'node-version.code-cache');
  if (existsSync(record) && readFileSync(record, 'utf8') === process.version) return;
  execFileSync(process.execPath, [join(here, 'code-cache.cjs'), output], { stdio: ['ignore', 2, 2] });
  writeFileSync(record, process.version);
}

/** @returns {number} the time of the latest change to anything that the bundle is made from */
export function sourcesChangedAt() {
  const sources = sourceFolders();
  const scripts = ['launcher/bin', 'web-ui/bin', 'web-ui/vite.config.mjs'].map((path) => join(packages, path));
  const inputs = [join(root, 'pnpm-lock.yaml'), join(root, 'proto'), here, ...scripts, ...sources];
  return Math.max(1, ...inputs.filter((path) => existsSync(path)).map(lastChange));
}

/** The folders count, too: they change when a file is deleted. */
function lastChange(path) {
  const within = statSync(path).isDirectory() ? readdirSync(path, { recursive: true }) : [];
  const bundled = within.filter((name) => !name.endsWith('.test.ts'));
  return Math.max(changedAt(path), ...bundled.map((name) => changedAt(join(path, name))));
}

const changedAt = (path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

async function bundle(folder) {
  // Imported here, because they need the installed packages.
  const [
    { build },
    { commandFile, decorators, koffi, messages, nativePackages, ownFile, reflection, results, sharedPackages },
  ] = await Promise.all([import('esbuild'), import('./plugins.mjs')]);
  const [{ parts }, { usedExports }] = await Promise.all([import('./parts.mjs'), import('./used-exports.mjs')]);
  const options = {
    bundle: true,
    platform: 'node',
    target: 'node26',
    conditions: ['@tribune/source'],
    sourcemap: 'linked',
    sourcesContent: false,
    minifyWhitespace: true,
    minifySyntax: true,
    external: [...ABSENT, './load-bundle.js'],
    // Nest asks for it at each parameter, and the environment is slow to read.
    define: { 'process.env.NEST_DEBUG': 'undefined' },
    plugins: [nativePackages(folder), koffi, reflection, results, decorators],
    logLevel: 'warning',
  };
  const exported = [...new Set(Object.values(SERVICES)), ...SHARED.map((name) => `@tribune/${name}`)];
  const contents = exported.map((name) => `exports['${name}'] = () => require('${name}');`).join('\n');
  const stdin = { contents, resolveDir: join(packages, 'launcher'), sourcefile: 'services.js' };
  const { plugin, buildParts } = parts();
  const plugins = [plugin, usedExports(packages), messages(join(root, 'proto'), folder), ...options.plugins];
  await build({ ...options, ...AS_FUNCTION, stdin, outfile: join(folder, 'services.js'), plugins });
  // The npm package has a `start.js` of its own.
  const command = { command: join(packages, 'cli/src/main.ts'), startup: join(packages, 'cli/src/start.ts') };
  await build({
    ...options,
    ...AS_FUNCTION,
    entryPoints: command,
    outdir: folder,
    plugins: [sharedPackages(exported), ownFile, commandFile, koffi, plugin],
  });
  const snapshots = { 'snapshot-agent': join(packages, 'lib/snapshots/src/beside-server/main.ts') };
  await build({
    ...options,
    entryPoints: snapshots,
    outdir: folder,
    plugins: [sharedPackages(exported), koffi, plugin],
  });
  await buildParts(options, folder);
  const assistant = join(packages, 'cli/src/assistant/server.ts');
  await build({ ...options, entryPoints: { assistant }, outdir: folder });
  for (const name of ['services', 'command', 'startup']) prepareForLoading(join(folder, `${name}.js`));
  await build({ ...options, entryPoints: workers(), outdir: folder, entryNames: '[name]' });
}

/**
 * Makes a file cheaper to load:
 * - esbuild wraps each module into a function that is the only property of an object, named after the file for profilers.
 *   1,500 objects with different property names take V8 12 ms; with one name they share their shape. The spaces keep the
 *   columns of the source map.
 * - V8 stores ASCII with one byte for each character. esbuild leaves other characters in regular expressions.
 * - The digest at the end tells whether a code cache is of this file.
 */
function prepareForLoading(file) {
  const moduleName = /(__(?:commonJS|esm)\(\{)("[^"]+")\(/g;
  const code = readFileSync(file, 'utf8')
    .replace(moduleName, (_, start, name) => `${start}${'module'.padEnd(name.length)}(`)
    .replace(/[\u0080-\uffff]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
  writeFileSync(file, `${code}//${createHash('sha256').update(code).digest('hex')}`);
}

/** Scripts of worker threads: they are started as files, from the folder of the code that starts them. */
function workers() {
  return sourceFolders()
    .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => join(folder, name)))
    .filter((path) => path.endsWith('-worker.ts'));
}

function copyFiles(folder) {
  const starters = { tribune: "load('startup').start()" };
  for (const [name, module] of Object.entries(SERVICES)) starters[name] = `load('services')['${module}']()`;
  const check = readFileSync(join(here, 'node-check.cjs'), 'utf8');
  for (const [name, start] of Object.entries(starters))
    writeFileSync(join(folder, `${name}.js`), `#!/usr/bin/env node\n${check}require('./load-bundle.js').${start};\n`);
  for (const name of ['load-bundle', 'signals']) cpSync(join(here, `${name}.cjs`), join(folder, `${name}.js`));
  cpSync(join(packages, 'launcher/bin/end-with-parent.cjs'), join(folder, 'end-with-parent.cjs'));
  cpSync(join(root, 'proto'), join(folder, 'proto'), { recursive: true });
  const reflection = 'grpc/reflection';
  const contracts = join(packages, 'lib/protocol/node_modules/@grpc/reflection/build/proto');
  cpSync(join(contracts, reflection), join(folder, 'proto', reflection), { recursive: true });
  copyKoffi(folder);
}

/** koffi is optional. It looks for its binaries, which are packages of their own, in `build`. */
function copyKoffi(folder) {
  const link = join(packages, 'lib/platform/node_modules/koffi');
  if (!existsSync(link)) return;
  const from = realpathSync(link);
  const target = join(folder, 'native/koffi');
  for (const path of ['package.json', 'LICENSE.txt', 'index.cjs', 'src/koffi/index.cjs', 'src/koffi/src/static.cjs'])
    cpSync(join(from, path), join(target, path));
  for (const name of readdirSync(join(from, '../@koromix')))
    cpSync(realpathSync(join(from, '../@koromix', name)), join(target, 'build/koffi'), { recursive: true });
}
