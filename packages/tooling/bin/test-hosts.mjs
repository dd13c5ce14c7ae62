#!/usr/bin/env node
// `npm run test:hosts`: runs packages/acceptance/test/hosts, which installs the packages on hosts with a running systemd. Words after
// `--` choose files, and options go to jest, as in `upgrade -t=RPM`. `TRIBUNE_PACKAGES` names packages that are already made.
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { makePackages, packagesOf, RELEASES } from '../suites/release-checkout.mjs';
import { demand } from '../suites/suites.mjs';
import { root, setUp } from './setup.mjs';

demand('hosts');
setUp();
const options = process.argv.slice(2).filter((word) => word.startsWith('-'));
const files = `test/hosts/(${process.argv
  .slice(2)
  .filter((word) => !options.includes(word))
  .join('|')})`;
const packages = { current: resolve(process.env.TRIBUNE_PACKAGES ?? makePackages(root)) };
if (new RegExp(files).test('test/hosts/upgrade.int.test.ts'))
  for (const [version, commit] of Object.entries(RELEASES)) packages[version] = packagesOf(commit);

const jest = [join(root, 'node_modules/jest/bin/jest.js'), '--projects', 'packages/acceptance', '--runInBand'];
// A lab whose start has failed is removed only when jest exits.
const { status } = spawnSync(
  process.execPath,
  [...jest, '--verbose', '--forceExit', ...options, '--testPathPatterns', files],
  {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, TRIBUNE_HOSTS: JSON.stringify(packages) },
  },
);
process.exit(status ?? 1);
