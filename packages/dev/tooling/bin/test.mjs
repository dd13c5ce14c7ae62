#!/usr/bin/env node
// `npm test`: builds, then runs the quick tier of each package that has changed, or that uses one; the results of the others are
// kept. With `--full` it also runs the full tier, and with `--exhaustive` only that tier.
// It prints the slowest test files, and in its last line the total. `--filter=@tribune/cli`
// tests one package, and `--force` ignores the kept results. turbo only selects the tasks and computes their hashes, since it
// cannot divide a package into jobs. `--upgrade` also tests the upgrade from the newest release.
import { basename } from 'node:path';
import { IS_WINDOWS } from '../install/checkout.mjs';
import { testNewestUpgrade } from '../suites/newest-upgrade.mjs';
import { filesOf } from '../test-runner/jobs.mjs';
import { formatCounts, runTests, summaryOf, totalOf } from '../test-runner/run-tests.mjs';
import { TIERS } from '../test-tiers.mjs';
import { install } from './installation.mjs';
import { BUILD } from './setup.mjs';
import { findTasks, startTasks } from './turbo.mjs';

/** @typedef {import('../test-runner/jobs.mjs').Task} Task */

const SLOWEST_MAX = 10;

/** @param {readonly Task[]} tasks */
function printSlowest(tasks) {
  const files = tasks.flatMap((task) =>
    Object.entries(summaryOf(task).durationsMs).map(([path, ms]) => ({
      path: `${basename(task.directory)}/${path}`,
      ms,
    })),
  );
  if (files.length > 0) console.log('The slowest test files:');
  for (const { path, ms } of files.sort((a, b) => b.ms - a.ms).slice(0, SLOWEST_MAX))
    console.log(`${(ms / 1000).toFixed(1).padStart(7)} s  ${path}`);
}

/** @param {Task} task */
function hasPassed(task) {
  const summary = summaryOf(task);
  return summary?.hash === task.hash && summary.failed === 0;
}

/** @param {readonly Task[]} tasks */
function printFullTier(tasks) {
  const count = tasks.flatMap((task) => filesOf({ ...task, tier: 'full' })).length;
  if (count === 0) return;
  console.log(`This was the quick tier. \`npm run test:full\` adds ${count} test ${count === 1 ? 'file' : 'files'}. For all packages, it takes about 40 minutes, and covers
clusters under faults, the simulator's scenarios, all of Consul's recorded responses, the manual's commands, and the web UI.`);
}

install('all');
const isFull = process.argv.includes('--full');
const isExhaustive = process.argv.includes('--exhaustive');
const tiers = isExhaustive ? ['exhaustive'] : isFull ? TIERS : ['quick'];
// pnpm passes `--` on, and turbo would ignore the options after it.
const options = process.argv
  .slice(2)
  .filter((option) => !['--', '--full', '--exhaustive', '--upgrade'].includes(option));
const selected = findTasks(['test', 'test:cluster'], options);
const tasks = selected
  .flatMap((task) => tiers.map((tier) => ({ ...task, tier })))
  .filter((task) => filesOf(task).length > 0);
const changed = options.includes('--force') ? tasks : tasks.filter((task) => !hasPassed(task));
const keptNote = changed.length < tasks.length ? '; the others have passed and are unchanged' : '';
console.log(`Running ${changed.length} of ${tasks.length} test tasks${keptNote}.`);
const built = startTasks(BUILD).then((status) => void (status === 0 || process.exit(status)));
// The upgrade mostly waits for restarts, so it runs beside the others.
const upgrading = process.argv.includes('--upgrade') ? [built.then(testNewestUpgrade)] : [];
await runTests(changed, [], built);
const upgrades = await Promise.all(upgrading);
printSlowest(tasks);
const total = totalOf([...tasks.map(summaryOf), ...upgrades]);
for (const need of new Set(total.needs)) console.log(`Skipped: tests that need ${need}.`);
if (IS_WINDOWS) console.log('These were the unit tests. The others need the signals, sockets and shell of POSIX.');
else if (!isFull && !isExhaustive) printFullTier(selected);
console.log(formatCounts(total));
process.exit(total.failed > 0 ? 1 : 0);
