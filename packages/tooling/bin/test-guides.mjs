#!/usr/bin/env node
// `npm run test:guides`: makes the packages for x64, and follows the pages of docs/get-started with each, on temporary machines.
// Words after `--` choose tests by name, such as `Debian`.
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { demand } from '../suites/suites.mjs';
import { root } from './setup.mjs';

demand('guides');
execFileSync(process.execPath, [join(root, 'packages/tooling/bin/package.mjs'), 'npm', 'x64'], { stdio: 'inherit' });
const chosen = ['--testPathPatterns', 'test/guides/', '--testNamePattern', process.argv.slice(2).join('|') || '.'];
const jest = [join(root, 'node_modules/jest/bin/jest.js'), '--projects', 'packages/acceptance', '--runInBand'];
const { status } = spawnSync(process.execPath, [...jest, '--verbose', ...chosen], {
  cwd: root,
  stdio: 'inherit',
  env: { ...process.env, TRIBUNE_GUIDES: join(root, 'dist/packages') },
});
process.exit(status ?? 1);
