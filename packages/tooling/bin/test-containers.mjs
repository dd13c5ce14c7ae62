#!/usr/bin/env node
// `npm run test:containers`: builds the images, then runs the tests in packages/acceptance/test/containers on docker or
// podman. Words after `--` choose files: `npm run test:containers -- compose`.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { engine } from '../containers/engine.mjs';
import { demand } from '../suites/suites.mjs';
import { root, setUp } from './setup.mjs';

function run(script, args, environment = {}) {
  const options = { cwd: root, stdio: 'inherit', env: { ...process.env, ...environment } };
  const { status } = spawnSync(process.execPath, [join(root, script), ...args], options);
  if (status !== 0) process.exit(status ?? 1);
}

demand('containers');
const program = engine();
setUp();
run('packages/tooling/bin/images.mjs', []);
const words = process.argv.slice(2).map((word) => `test/containers/.*${word}`);
const files = words.length > 0 ? words : ['test/containers/'];
const jest = ['--projects', 'packages/acceptance', '--runInBand', '--verbose', '--testPathPatterns', ...files];
run('node_modules/jest/bin/jest.js', jest, { TRIBUNE_ENGINE: program });
