#!/usr/bin/env node
// `npm test`: builds, then runs the tests of each package that has changed, or that uses one; the results of the others are kept.
// It prints the slowest test files, and in its last line the total. To test one package:
// `npm test -- --filter=@tribune/cli`.
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { packageNames } from './installation.mjs';
import { root, setUp } from './setup.mjs';
import { runTasks } from './turbo.mjs';

const TASKS = ['test', 'test:cluster'];
const SLOWEST_MAX = 15;

/** The summary of a task in each package that has it; without one, the task did not run to its end. */
function summaries(task) {
  return packageNames()
    .map((name) => join(root, 'packages', name))
    .filter((folder) => task in (JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).scripts ?? {}))
    .map((folder) => {
      const path = join(folder, `dist/tests/${task}.json`);
      const summary = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : { passed: 0, failed: 1, skipped: 0 };
      return { name: basename(folder), ...summary };
    });
}

/** @param {readonly { name: string, durationsMs?: Record<string, number> }[]} packages */
function printSlowest(packages) {
  const files = packages.flatMap(({ name, durationsMs = {} }) =>
    Object.entries(durationsMs).map(([path, ms]) => ({ path: `${name}/${path}`, ms })),
  );
  if (files.length > 0) console.log('The slowest test files:');
  for (const { path, ms } of files.sort((a, b) => b.ms - a.ms).slice(0, SLOWEST_MAX))
    console.log(`${(ms / 1000).toFixed(1).padStart(7)} s  ${path}`);
}

setUp();
const options = process.argv.slice(2);
const run = (task, packages) => runTasks([task], [`--concurrency=${packages}`, '--continue', ...options]);
// Tests wait much of their time, so three packages keep two cores busy. One with clusters runs three files at a time.
const status = Math.max(run('test', 3), run('test:cluster', 1));
const found = options.length > 0 ? [] : TASKS.flatMap(summaries);
const sum = (name) => found.reduce((total, one) => total + one[name], 0);
printSlowest(found);
if (found.length > 0) console.log(`${sum('passed')} passed, ${sum('failed')} failed, ${sum('skipped')} skipped`);
process.exit(status);
