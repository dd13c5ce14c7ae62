#!/usr/bin/env node
// `npm run shop`: builds what is needed and starts all containers. Control-C stops them.
import { spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { root, setUp } from '../../../packages/dev/tooling/bin/setup.mjs';
import { engine } from '../../../packages/dev/tooling/containers/engine.mjs';

const folder = dirname(fileURLToPath(import.meta.url));

function run(command, ...argv) {
  const { status } = spawnSync(command, argv, { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}

const program = engine();
await setUp();
run(process.execPath, join(root, 'packages/dev/tooling/bin/images.mjs'), 'agent');
run(process.execPath, join(folder, 'build.mjs'));
run(program, 'build', '--tag', 'examples/shop', folder);
run(program, 'compose', '--file', join(folder, 'compose.yaml'), 'up');
