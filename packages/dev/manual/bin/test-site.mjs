#!/usr/bin/env node
// `npm run test:docs` builds the site, and tests its navigation and search in Chromium.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '../../tooling/bin/installation.mjs';
import { browserPath } from '../../tooling/suites/requirements.mjs';
import { demand } from '../../tooling/suites/suites.mjs';

function run(script, args) {
  const env = { ...process.env, TRIBUNE_SITE_BROWSER: browserPath('chromium') };
  const { status } = spawnSync(process.execPath, [join(root, script), ...args], { cwd: root, stdio: 'inherit', env });
  if (status !== 0) process.exit(status ?? 1);
}

demand('docs');
run('packages/dev/manual/bin/site.mjs', ['--build']);
run('node_modules/jest/bin/jest.js', [
  '--projects',
  'packages/dev/manual',
  '--verbose',
  '--testPathPatterns',
  'test/site',
]);
