#!/usr/bin/env node
// `npm run test:differences`: compares generated requests and command lines with real Consul (packages/conformance/generated).
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { demand } from '../suites/suites.mjs';
import { root, setUp } from './setup.mjs';

demand('differences');
setUp();
const script = join(root, 'packages/conformance/generated/run.mjs');
process.exit(spawnSync(process.execPath, [script, ...process.argv.slice(2)], { stdio: 'inherit' }).status ?? 1);
