// This suite runs a cluster under load through an operator's usual work, in the lab or on the machines of `--hosts`.
import { join, resolve } from 'node:path';
import { root } from '../../bin/installation.mjs';
import { runAcceptance, runNode } from '../acceptance.mjs';
import { makePackages, packagesOf } from '../release-checkout.mjs';
import { PREVIOUS_RELEASE } from '../releases.mjs';

/** @param {readonly string[]} args */
async function readOptions(args) {
  const { optionsOf, USAGE } = await import(join(root, 'packages/dev/bench/dist/endurance/options.js'));
  try {
    return optionsOf(args);
  } catch (error) {
    console.error(args.includes('--help') ? USAGE : `${error.message}\n\n${USAGE}`);
    process.exit(2);
  }
}

/** @type {import('../acceptance.mjs').Run} */
export async function runEndurance(args) {
  const options = await readOptions(args);
  const from = resolve(options.from ?? packagesOf(PREVIOUS_RELEASE.commit));
  const to = resolve(options.to ?? makePackages(root));
  if (options.hosts) return runNode(['packages/dev/bench/bin/endurance.mjs', ...args, '--from', from, '--to', to]);
  return runAcceptance('endurance', {
    TRIBUNE_ENDURANCE: JSON.stringify({ ...options, from, to, out: resolve(options.out) }),
  });
}
