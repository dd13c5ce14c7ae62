#!/usr/bin/env node
// `npm run test:migration`: migrates clusters of real Consul in production shape (packages/acceptance/test/migration). It needs Consul
// 1.22 or later as `consul` or in CONSUL_BINARY, and uses `vault` if that is installed. Words after `--` choose tests by their names.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { demand } from '../suites/suites.mjs';
import { root, setUp } from './setup.mjs';

demand('migration');
setUp();
const names = process.argv.length > 2 ? ['--testNamePattern', process.argv.slice(2).join('|')] : [];
const jest = ['--projects', 'packages/acceptance', '--runInBand', '--verbose', ...names];
const { status } = spawnSync(
  process.execPath,
  [join(root, 'node_modules/jest/bin/jest.js'), ...jest, '--testPathPatterns', 'test/migration/'],
  { cwd: root, stdio: 'inherit', env: { ...process.env, TRIBUNE_MIGRATION: '1' } },
);
process.exit(status ?? 1);
