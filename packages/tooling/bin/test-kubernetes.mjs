#!/usr/bin/env node
// `npm run test:kubernetes`: HashiCorp's Helm chart with Tribune's servers (packages/acceptance/test/kubernetes), on an API server of
// Kubernetes. Needs root, iproute2 and micromamba. CONSUL_BINARY is a server of Consul that is replaced; HASHICORP_CHART a folder with
// the chart, and HASHICORP_PROGRAMS one with consul-k8s-control-plane and consul-dataplane, which are otherwise downloaded and compiled.
// HASHICORP_VERSION chooses the chart that is downloaded.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { envoyBinary } from './envoy.mjs';
import { root, setUp } from './setup.mjs';

if (process.getuid?.() !== 0 || spawnSync('ip', ['-V'], { stdio: 'ignore' }).error) {
  console.error('These tests make network namespaces: run them as root, with iproute2 installed.');
  process.exit(1);
}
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
