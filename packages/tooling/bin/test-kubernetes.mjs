#!/usr/bin/env node
// `npm run test:kubernetes`: HashiCorp's Helm chart with Tribune's servers (packages/acceptance/test/kubernetes), on an API server of
// Kubernetes. It needs root, iproute2, micromamba, and the files of HashiCorp that packages/acceptance/README.md lists.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { demand } from '../suites/suites.mjs';
import { envoyBinary } from './envoy.mjs';
import { root, setUp } from './setup.mjs';

demand('kubernetes');
setUp();
const words = process.argv.slice(2).map((word) => `test/kubernetes/.*${word}`);
const files = words.length > 0 ? words : ['test/kubernetes/'];
const jest = ['--projects', 'packages/acceptance', '--runInBand', '--verbose', '--testPathPatterns', ...files];
const { status } = spawnSync(process.execPath, [join(root, 'node_modules/jest/bin/jest.js'), ...jest], {
  cwd: root,
  stdio: 'inherit',
  env: { ...process.env, TRIBUNE_KUBERNETES: '1', TRIBUNE_ENVOY: envoyBinary() },
});
process.exit(status ?? 1);
