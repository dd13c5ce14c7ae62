#!/usr/bin/env node
// The task `lint` of turbo.json, in the folder of a package: its format. The rules follow imports to all other packages, so they are
// checked once, by the task `lint:rules`. The patterns of the settings begin at the top folder.
import { spawnSync } from 'node:child_process';
import { join, relative } from 'node:path';
import { root } from './installation.mjs';

const options = ['--check', relative(root, process.cwd())];
const { status } = spawnSync(join(root, 'node_modules/.bin/oxfmt'), options, { cwd: root, stdio: 'inherit' });
process.exit(status ?? 1);
