#!/usr/bin/env node
// `npm run test:ui [part of a file name]`: builds, then runs the tests in Chromium and in Firefox, one file after the other.
// `TRIBUNE_UI_BROWSER=firefox npm run test:ui kv` runs them in one browser.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, setUp } from '../../dev/tooling/bin/setup.mjs';
import { browserPath } from '../../dev/tooling/suites/requirements.mjs';

setUp();
const known = JSON.parse(readFileSync(new URL('../test/browsers.json', import.meta.url), 'utf8'));
const wanted = process.env.TRIBUNE_UI_BROWSER ? [process.env.TRIBUNE_UI_BROWSER] : Object.keys(known);
const jest = join(root, 'node_modules/jest/bin/jest.js');
const words = process.argv.slice(2);
const config = ['-c', join(root, 'packages/web-ui/jest.config.cjs')];
const args = [jest, ...words, ...config, '--runInBand', '--testMatch', '**/*.ui.test.ts', '!**/*.last.*'];
let status = 0;
for (const name of wanted) {
  if (!browserPath(name)) {
    console.error(`There is no ${name}: install it, or name its program in ${name.toUpperCase()}.`);
    status = 1;
    continue;
  }
  console.log(`In ${name}:`);
  const env = { ...process.env, TRIBUNE_UI_BROWSER: name };
  status = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit', env }).status || status;
}
process.exit(status);
