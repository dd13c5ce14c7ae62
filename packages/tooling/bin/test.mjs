#!/usr/bin/env node
// `npm test`: builds, then runs the tests of each package that has changed, or that uses one; the results of the others are kept.
// The last line is the total. To test one package:
// `npm test -- --filter=@tribune/cli`.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageNames } from './installation.mjs';
import { root, setUp } from './setup.mjs';
import { runTasks } from './turbo.mjs';

const TASKS = ['test', 'test:cluster'];

/** The summary of a task in each package that has it; without one, the task did not run to its end. */
function summaries(task) {
  return packageNames()
    .map((name) => join(root, 'packages', name))
    .filter((folder) => task in (JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).scripts ?? {}))
    .map((folder) => join(folder, `dist/tests/${task}.json`))
    .map((path) => (existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : { passed: 0, failed: 1, skipped: 0 }));
}

setUp();
const options = process.argv.slice(2);
const run = (task, packages) => runTasks([task], [`--concurrency=${packages}`, '--continue', ...options]);
// Tests wait much of their time, so three packages keep two cores busy. One with clusters runs three files at a time.
const status = Math.max(run('test', 3), run('test:cluster', 1));
const found = options.length > 0 ? [] : TASKS.flatMap(summaries);
const sum = (name) => found.reduce((total, one) => total + one[name], 0);
if (found.length > 0) console.log(`${sum('passed')} passed, ${sum('failed')} failed, ${sum('skipped')} skipped`);
process.exit(status);
