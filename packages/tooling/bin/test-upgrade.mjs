#!/usr/bin/env node
// `npm run test:upgrade [-- COMMIT...]`: builds the releases whose data and servers this version has to work with, then runs
// packages/acceptance/test/upgrade for each: a cluster is upgraded server by server under load. The builds are kept in the folder
// for temporary files. `--files rollback,stored-data` selects tests.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { checkout } from '../suites/release-checkout.mjs';
import { RELEASES } from '../suites/releases.mjs';
import { root, setUp } from './setup.mjs';

/** The tests mostly wait for timeouts, so several releases are tested at the same time. */
const CONCURRENT_RELEASES = 3;

const { values, positionals } = parseArgs({
  options: { files: { type: 'string', default: '' } },
  allowPositionals: true,
});
const files = values.files.split(',').map((name) => `test/upgrade/${name}`);
const commits = positionals.length > 0 ? positionals : RELEASES.map(({ commit }) => commit);
const waiting = commits.map((commit) => ({ commit, previous: checkout(commit) }));
setUp();
const jest = [
  join(root, 'node_modules/jest/bin/jest.js'),
  '--projects',
  'packages/acceptance',
  '--runInBand',
  '--verbose',
];

/** Prints the output of a release's tests in one piece, when they have ended. */
async function upgradeFrom({ commit, previous }) {
  const options = { cwd: root, stdio: ['ignore', 'pipe', 'pipe'], env: { ...process.env, TRIBUNE_PREVIOUS: previous } };
  const tests = spawn(process.execPath, [...jest, '--testPathPatterns', ...files], options);
  console.log(`Upgrading from ${commit}...`);
  const output = [];
  for (const stream of [tests.stdout, tests.stderr]) stream.on('data', (chunk) => output.push(chunk));
  const [status] = await once(tests, 'close');
  console.log(`The upgrade from ${commit} ${status === 0 ? 'passed' : 'FAILED'}:\n${Buffer.concat(output).toString()}`);
  if (status !== 0) process.exitCode = 1;
}

await Promise.all(
  Array.from({ length: CONCURRENT_RELEASES }, async () => {
    while (waiting.length > 0) await upgradeFrom(waiting.shift());
  }),
);
