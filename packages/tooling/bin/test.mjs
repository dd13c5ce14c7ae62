#!/usr/bin/env node
// `npm test`: builds, then runs the tests of each package that has changed, or that uses one; the results of the others are kept.
// It prints the slowest test files, and in its last line the total. `--filter=@tribune/cli` tests one package, and `--force`
// ignores the kept results. turbo only selects the tasks and computes their hashes, since it cannot divide a package into jobs.
import { basename } from 'node:path';
import { formatCounts, runTests, summaryOf, totalOf } from '../test-runner/run-tests.mjs';
import { setUp } from './setup.mjs';
import { findTasks } from './turbo.mjs';

/** @typedef {import('../test-runner/jobs.mjs').Task} Task */

const SLOWEST_MAX = 15;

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

setUp();
const options = process.argv.slice(2);
const tasks = findTasks(['test', 'test:cluster'], options);
const changed = options.includes('--force') ? tasks : tasks.filter((task) => !hasPassed(task));
console.log(`Running ${changed.length} of ${tasks.length} test tasks; the others have passed and are unchanged.`);
await runTests(changed);
printSlowest(tasks);
const total = totalOf(tasks.map(summaryOf));
console.log(formatCounts(total));
process.exit(total.failed > 0 ? 1 : 0);
