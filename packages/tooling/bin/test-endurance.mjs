#!/usr/bin/env node
// `npm run test:endurance`: runs a cluster under load through an operator's usual work, in the lab or on the machines of `--hosts`.
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { runLabTests } from '../suites/lab-tests.mjs';
import { makePackages, packagesOf } from '../suites/release-checkout.mjs';
import { VERSIONS } from '../suites/releases.mjs';
import { demand } from '../suites/suites.mjs';
import { root, setUp } from './setup.mjs';

const args = process.argv.slice(2);

async function readOptions() {
  const { optionsOf, USAGE } = await import(join(root, 'packages/bench/dist/endurance/options.js'));
  try {
    return optionsOf(args);
  } catch (error) {
    console.error(args.includes('--help') ? USAGE : `${error.message}\n\n${USAGE}`);
    process.exit(2);
  }
}

setUp();
const options = await readOptions();
if (!options.hosts) demand('endurance');
const from = resolve(options.from ?? packagesOf(Object.values(VERSIONS).at(-1)));
const to = resolve(options.to ?? makePackages(root));

if (options.hosts) {
  const words = [join(root, 'packages/bench/bin/endurance.mjs'), ...args, '--from', from, '--to', to];
  process.exit(spawnSync(process.execPath, words, { stdio: 'inherit' }).status ?? 1);
}
runLabTests(
  'test/endurance',
  { TRIBUNE_ENDURANCE: JSON.stringify({ ...options, from, to, out: resolve(options.out) }) },
  [],
);
