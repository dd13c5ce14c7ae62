#!/usr/bin/env node
// `npm run test:proxies` disturbs a mesh of real Envoys at random. packages/acceptance/README.md describes the options.
import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { envoyBinary } from './envoy.mjs';
import { root, setUp } from './setup.mjs';

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: String(randomInt(1_000_000)) },
    minutes: { type: 'string', default: '10' },
    workers: { type: 'string', default: '1' },
    steps: { type: 'string' },
    bin: { type: 'string' },
  },
});
const [seed, minutes, workers] = [values.seed, values.minutes, values.workers].map(Number);
if (!Number.isInteger(seed) || !(minutes >= 0) || !(workers >= 1)) {
  console.error('--seed, --minutes and --workers take numbers.');
  process.exit(2);
}
if (!values.bin) setUp();
const search = {
  seed,
  minutes,
  workers,
  steps: values.steps?.split(','),
  bin: values.bin && resolve(values.bin),
  envoy: envoyBinary(),
};
const jest = ['--projects', 'packages/acceptance', '--runInBand', '--testPathPatterns', 'test/proxies/'];
const { status } = spawnSync(process.execPath, [join(root, 'node_modules/jest/bin/jest.js'), ...jest], {
  cwd: root,
  stdio: 'inherit',
  env: { ...process.env, TRIBUNE_PROXY_SEARCH: JSON.stringify(search) },
});
process.exit(status ?? 1);
