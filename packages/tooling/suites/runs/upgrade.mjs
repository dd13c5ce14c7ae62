// `npm run test:upgrade [-- COMMIT...]`: builds the releases whose data and servers this version has to work with, then runs
// packages/acceptance/test/upgrade for each: a cluster is upgraded server by server under load. The builds are kept in the folder
// for temporary files. `--files rollback,stored-data` selects tests. With `--secondary`, the cluster is a secondary datacenter whose
// primary is Consul.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { parseArgs } from 'node:util';
import { root } from '../../bin/installation.mjs';
import { JEST } from '../acceptance.mjs';
import { checkout } from '../release-checkout.mjs';
import { RELEASES } from '../releases.mjs';

/** The tests mostly wait for timeouts, so several releases are tested at the same time. */
const CONCURRENT_RELEASES = 3;
const FILES_OF_SECONDARY = 'previous-release,rollback,power-failure';

/** Prints the output of a release's tests in one piece, when they have ended, and returns whether they have passed. */
async function upgradeFrom({ commit, previous }, files, isSecondary) {
  const env = { ...process.env, TRIBUNE_PREVIOUS: previous, ...(isSecondary && { TRIBUNE_UPGRADE_SECONDARY: '1' }) };
  const options = { cwd: root, stdio: ['ignore', 'pipe', 'pipe'], env };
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
  const options = { files: { type: 'string', default: '' }, secondary: { type: 'boolean', default: false } };
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const names = values.files || (values.secondary ? FILES_OF_SECONDARY : '');
  const files = names.split(',').map((name) => `test/upgrade/${name}`);
  const releases = values.secondary ? RELEASES.filter(({ isUnreleased }) => !isUnreleased).slice(-1) : RELEASES;
  const commits = positionals.length > 0 ? positionals : releases.map(({ commit }) => commit);
  const waiting = commits.map((commit) => ({ commit, previous: checkout(commit) }));
  let status = 0;
  const work = async () => {
    while (waiting.length > 0) if (!(await upgradeFrom(waiting.shift(), files, values.secondary))) status = 1;
  };
  await Promise.all(Array.from({ length: CONCURRENT_RELEASES }, work));
  return status;
}
