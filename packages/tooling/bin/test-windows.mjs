#!/usr/bin/env node
// `npm run test:windows`: runs packages/acceptance/test/windows under Wine. Words after `--` choose files, and options go to jest.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { runLabTests, words } from '../suites/lab-tests.mjs';
import { demand } from '../suites/suites.mjs';
import { root } from './setup.mjs';

demand('windows');
execFileSync(process.execPath, [join(root, 'packages/tooling/bin/package.mjs'), 'windows', 'npm'], {
  stdio: 'inherit',
});
runLabTests(`test/windows/(${words.join('|')})`, { TRIBUNE_WINDOWS: join(root, 'dist/packages') });
