// `npm run test:upgrade [-- COMMIT...]`: builds the releases whose data and servers this version has to work with, then runs
// packages/acceptance/test/upgrade for each: a cluster is upgraded server by server under load. The builds are kept in the folder
// for temporary files. `--files rollback,stored-data` selects tests.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { parseArgs } from 'node:util';
import { root } from '../../bin/installation.mjs';
import { JEST } from '../acceptance.mjs';
import { checkout } from '../release-checkout.mjs';
import { RELEASES } from '../releases.mjs';

/** The tests mostly wait for timeouts, so several releases are tested at the same time. */
const CONCURRENT_RELEASES = 3;

/** Prints the output of a release's tests in one piece, when they have ended, and returns whether they have passed. */
async function upgradeFrom({ commit, previous }, files) {
  const options = { cwd: root, stdio: ['ignore', 'pipe', 'pipe'], env: { ...process.env, TRIBUNE_PREVIOUS: previous } };
  const tests = spawn(process.execPath, [...JEST, '--testPathPatterns', ...files], options);
  console.log(`Upgrading from ${commit}...`);
  const output = [];
  for (const stream of [tests.stdout, tests.stderr]) stream.on('data', (chunk) => output.push(chunk));
  const [status] = await once(tests, 'close');
  console.log(`The upgrade from ${commit} ${status === 0 ? 'passed' : 'FAILED'}:\n${Buffer.concat(output).toString()}`);
  return status === 0;
}

/** @type {import('../acceptance.mjs').Run} */
export async function runUpgrades(args) {
  const options = { files: { type: 'string', default: '' } };
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const files = values.files.split(',').map((name) => `test/upgrade/${name}`);
  const commits = positionals.length > 0 ? positionals : RELEASES.map(({ commit }) => commit);
  const waiting = commits.map((commit) => ({ commit, previous: checkout(commit) }));
  let status = 0;
  const work = async () => {
    while (waiting.length > 0) if (!(await upgradeFrom(waiting.shift(), files))) status = 1;
  };
  await Promise.all(Array.from({ length: CONCURRENT_RELEASES }, work));
  return status;
}
