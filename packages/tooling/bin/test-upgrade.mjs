#!/usr/bin/env node
// `npm run test:upgrade [-- COMMIT...]`: builds the releases whose data and servers this version has to work with, then runs
// packages/acceptance/test/upgrade for each: a cluster is upgraded server by server under load. The builds are kept in the folder
// for temporary files.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { checkout } from '../suites/release-checkout.mjs';
import { root, setUp } from './setup.mjs';

const RELEASES = [
  '486b0c02ea10d188ad0f01a9d767695aad2ebcb8',
  '23d30dcaad8c25978f1150d947c282f2ed0a678b',
  'e53981506de9fa5f2975f617f51e76c08789faed',
  // From here on, client agents' files and snapshots' metadata also suit Consul, and followers of Consul keep its log.
  '1780752c1e54cbc6907db7414f4783213e6e5a54',
  // From here on, names can have tenants, and sessions, ACL objects and entries the members for them.
  '363621b7a3ed4867151d072892d36696e84c67cd',
  // This is the last release of level 5. Later ones store the level in a form at which older servers stop.
  'aaa7f7a89d39b982876314d2a020f30df672be96',
  // From here on, the cluster level is 6, partitions have IDs, and agents keep the registrations of tenants in a separate directory.
  'c178e1872af4ada1371620d3eb008de0b98ef893',
  // From here on, level 6 also has batches and the index of reaped tombstones, and client agents store answers and certificates.
  'c39b361d5ec483f168df6255c039ede19ea80c00',
  // From here on, the log and the journal store large values compressed.
  '10b55a86730e430c701cb53d1b4c2ca5acc4e1d1',
  // This is 0.3.0.
  '3016b85e2de0ab9417b1917792b95876e142cad3',
  // From here on, servers and client agents keep the ID of their cluster in a file, and the record of a directory has an ID.
  'a0ce14f91c174cee335173936dc7c80303302406',
  // From here on, the cluster level is 7: removals can heal, and log entries can have 26 MiB. Quotas have a version.
  '6ab445840245814ecd3cea559faef0bafc941e02',
];

/** The tests mostly wait for timeouts, so several releases are tested at the same time. */
const CONCURRENT_RELEASES = 3;

const commits = process.argv.length > 2 ? process.argv.slice(2) : RELEASES;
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
  const tests = spawn(process.execPath, [...jest, '--testPathPatterns', 'test/upgrade/'], options);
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
