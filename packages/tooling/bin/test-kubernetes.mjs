#!/usr/bin/env node
// `npm run test:kubernetes`: HashiCorp's Helm chart with Tribune's servers (packages/acceptance/test/kubernetes), on an API server of
// Kubernetes. It needs root, iproute2, micromamba, and the files of HashiCorp that packages/acceptance/README.md lists.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { envoyBinary } from './envoy.mjs';
import { root, setUp } from './setup.mjs';

if (process.getuid?.() !== 0 || spawnSync('ip', ['-V'], { stdio: 'ignore' }).error) {
  console.error('These tests make network namespaces: run them as root, with iproute2 installed.');
  process.exit(1);
}
const missing = [
  ['HASHICORP_CHART', 'Chart.yaml'],
  ['HASHICORP_PROGRAMS', 'consul-k8s-control-plane'],
  ['HASHICORP_PROGRAMS', 'consul-dataplane'],
].filter(([variable, file]) => !process.env[variable] || !existsSync(join(process.env[variable], file)));
for (const [variable, file] of missing) console.error(`${variable} must name a directory that contains ${file}.`);
if (missing.length > 0) process.exit(1);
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
