// This suite installs the packages on hosts with a running systemd. `TRIBUNE_PACKAGES` names packages that are already made.
import { resolve } from 'node:path';
import { root } from '../../bin/installation.mjs';
import { runAcceptance, wordsIn } from '../acceptance.mjs';
import { makePackages, packagesOf } from '../release-checkout.mjs';
import { PREVIOUS_RELEASE } from '../releases.mjs';

/** @type {import('../acceptance.mjs').Run} */
export function runHosts(args) {
  const packages = { current: resolve(process.env.TRIBUNE_PACKAGES ?? makePackages(root)) };
  if (new RegExp(wordsIn(args).join('|')).test('upgrade.int.test.ts'))
    packages[PREVIOUS_RELEASE.version] = packagesOf(PREVIOUS_RELEASE.commit);
  return runAcceptance('hosts', { TRIBUNE_HOSTS: JSON.stringify(packages) }, args);
}
