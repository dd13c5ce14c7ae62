#!/usr/bin/env node
// `npm run test:hosts`: runs packages/acceptance/test/hosts, which installs the packages on hosts with a running systemd. Words after
// `--` choose files, and options go to jest, as in `upgrade -t=RPM`. `TRIBUNE_PACKAGES` names packages that are already made.
import { resolve } from 'node:path';
import { runLabTests, words } from '../suites/lab-tests.mjs';
import { makePackages, packagesOf } from '../suites/release-checkout.mjs';
import { VERSIONS } from '../suites/releases.mjs';
import { demand } from '../suites/suites.mjs';
import { root, setUp } from './setup.mjs';

demand('hosts');
setUp();
const files = `test/hosts/(${words.join('|')})`;
const packages = { current: resolve(process.env.TRIBUNE_PACKAGES ?? makePackages(root)) };
if (new RegExp(files).test('test/hosts/upgrade.int.test.ts'))
  for (const [version, commit] of Object.entries(VERSIONS)) packages[version] = packagesOf(commit);

runLabTests(files, { TRIBUNE_HOSTS: JSON.stringify(packages) });
