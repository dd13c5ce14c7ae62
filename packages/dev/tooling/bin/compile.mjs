#!/usr/bin/env node
// `npm run compile`: checks the types of all packages and compiles them. Options go to the compiler.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from './installation.mjs';
import { runTasks } from './turbo.mjs';

// The types of the gRPC messages are generated from proto/. If turbo runs this script, it has done that already.
if (!process.env.TURBO_HASH && runTasks(['messages']) !== 0) process.exit(1);

const compiler = join(root, 'node_modules/typescript/bin/tsc');
const words = [compiler, '-b', 'packages/dev/tooling', '--checkers', '1', ...process.argv.slice(2)];
const { status } = spawnSync(process.execPath, words, {
  cwd: root,
  stdio: 'inherit',
  env: { ...process.env, GOGC: '400' },
});
process.exit(status ?? 1);
