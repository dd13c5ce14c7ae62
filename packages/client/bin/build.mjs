#!/usr/bin/env node
// Before the package is packed: the package in both module systems. TypeScript makes the CommonJS modules and the types; esbuild makes
// ES modules from the same sources, with what several entries need in files of their own.
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const folder = resolve(dirname(fileURLToPath(import.meta.url)), '..');
const require = createRequire(join(folder, '../../package.json'));
const compiler = require.resolve('typescript/package.json').replace('package.json', 'bin/tsc');
const { exports } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
const entries = Object.values(exports).flatMap((entry) => entry['@tribune/source'] ?? []);
const output = join(folder, 'dist/esm');

execFileSync(process.execPath, [compiler, '-b', folder], { stdio: 'inherit' });
rmSync(output, { recursive: true, force: true });
await build({
  absWorkingDir: folder,
  entryPoints: entries,
  outbase: 'src',
  outdir: output,
  outExtension: { '.js': '.mjs' },
  bundle: true,
  splitting: true,
  packages: 'external',
  platform: 'node',
  target: 'node26',
  format: 'esm',
  inject: ['bin/module-path.mjs'],
});
for (const entry of entries) {
  const name = entry.replace('./src/', '').replace('.ts', '');
  const types = join(output, `${name}.d.mts`);
  mkdirSync(dirname(types), { recursive: true });
  writeFileSync(types, `export * from '${'../'.repeat(name.split('/').length)}${name}.js';\n`);
}
copyFileSync(join(folder, '../../LICENSE'), join(folder, 'dist/LICENSE'));
