#!/usr/bin/env node
// `npm run compile`: checks the types of all packages and compiles them. Options go to the compiler.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from './installation.mjs';

const compiler = join(root, 'node_modules/typescript/bin/tsc');
const words = [compiler, '-b', 'packages/tooling', '--checkers', '1', ...process.argv.slice(2)];
const { status } = spawnSync(process.execPath, words, {
  cwd: root,
  stdio: 'inherit',
  env: { ...process.env, GOGC: '400' },
});
process.exit(status ?? 1);
