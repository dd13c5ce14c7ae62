#!/usr/bin/env node
// `npm run test:datacenters`: clusters far away from one another, in network namespaces (packages/acceptance/test/datacenters).
// Needs root, iproute2, and netem in the kernel or Debian's vde-switch and vde-wirefilter. Words after `--` choose files.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { demand } from '../suites/suites.mjs';
import { root, setUp } from './setup.mjs';

demand('datacenters');
setUp();
const words = process.argv.slice(2).map((word) => `test/datacenters/.*${word}`);
const files = words.length > 0 ? words : ['test/datacenters/'];
const jest = ['--projects', 'packages/acceptance', '--runInBand', '--verbose', '--testPathPatterns', ...files];
const { status } = spawnSync(process.execPath, [join(root, 'node_modules/jest/bin/jest.js'), ...jest], {
  cwd: root,
  stdio: 'inherit',
  env: { ...process.env, TRIBUNE_DATACENTERS: '1' },
});
process.exit(status ?? 1);
