#!/usr/bin/env node
// `npm run test:executable`: makes the single executables and the RPMs, and runs packages/acceptance/test/executable with them. It needs
// root, python3, and Debian's rpm, qemu-user and libstdc++6-arm64-cross. Words after `--` choose files.
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from './setup.mjs';

execFileSync(process.execPath, [join(root, 'packages/tooling/bin/package.mjs'), 'executable', 'rpm'], {
  stdio: 'inherit',
});
const words = process.argv.slice(2).map((word) => `test/executable/.*${word}`);
const files = words.length > 0 ? words : ['test/executable/'];
const jest = ['--projects', 'packages/acceptance', '--runInBand', '--verbose', '--testPathPatterns', ...files];
const { status } = spawnSync(process.execPath, [join(root, 'node_modules/jest/bin/jest.js'), ...jest], {
  cwd: root,
  stdio: 'inherit',
  env: { ...process.env, TRIBUNE_EXECUTABLES: join(root, 'dist/packages') },
});
process.exit(status ?? 1);
