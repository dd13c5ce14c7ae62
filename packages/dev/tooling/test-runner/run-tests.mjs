// Runs the tests of several tasks in one pool, and keeps the summary of each in its package's `dist/tests`.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { killJobs, runJob } from './jest-process.mjs';
import { idOf, jobsOf } from './jobs.mjs';
import { runInPool } from './pool.mjs';
import { Progress } from './progress.mjs';

/** @typedef {import('./jobs.mjs').Task} Task */
/** @typedef {import('./jest-process.mjs').Summary} Summary */

const summaryFile = (task) => join(task.directory, `dist/tests/${idOf(task)}.json`);

/** @type {(task: Task) => (Summary & { hash?: string }) | undefined} */
export const summaryOf = (task) =>
  existsSync(summaryFile(task)) ? JSON.parse(readFileSync(summaryFile(task), 'utf8')) : undefined;

/** @type {(summary: Summary) => string} */
export const formatCounts = ({ passed, failed, skipped }) => `${passed} passed, ${failed} failed, ${skipped} skipped`;

/** @type {(summaries: readonly Summary[]) => Summary} */
export function totalOf(summaries) {
  const sum = (count) => summaries.reduce((total, summary) => total + summary[count], 0);
  const durationsMs = Object.assign({}, ...summaries.map((summary) => summary.durationsMs));
  const needs = summaries.flatMap((summary) => summary.needs);
  const replays = summaries.flatMap((summary) => summary.replays ?? []);
  return { passed: sum('passed'), failed: sum('failed'), skipped: sum('skipped'), needs, replays, durationsMs };
}

/** Stores the summary of a task, and returns a line about it. */
function finish(task, summaries) {
  const summary = { ...totalOf(summaries), hash: task.hash };
  mkdirSync(dirname(summaryFile(task)), { recursive: true });
  writeFileSync(summaryFile(task), `${JSON.stringify(summary)}\n`);
  const parts = [
    ...(task.name === 'test' ? [] : ['clusters']),
    ...(task.tier && task.tier !== 'quick' ? [`${task.tier} tier`] : []),
  ];
  return `${basename(task.directory)}${parts.length > 0 ? ` (${parts.join(', ')})` : ''}: ${formatCounts(summary)}`;
}

/**
 * @param {readonly Task[]} tasks
 * @param {readonly string[]} words select the files whose path has one of them
 * @param {Promise<void>} built resolves when the packages are compiled and bundled
 * @returns {Promise<void>}
 */
export async function runTests(tasks, words = [], built = Promise.resolve()) {
  process.on('exit', killJobs);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(130));
  for (const task of tasks) rmSync(summaryFile(task), { force: true });
  const results = new Map(tasks.map((task) => [task, { jobs: jobsOf(task, words), summaries: [] }]));
  for (const [task, { jobs }] of results) if (jobs.length === 0) finish(task, []);
  const allJobs = [...results.values()].flatMap(({ jobs }) => jobs);
  const progress = new Progress(allJobs);
  await runInPool(allJobs, built, async (job) => {
    const { jobs, summaries } = results.get(job.task);
    progress.started(job);
    summaries.push(await runJob(job));
    progress.ended(job);
    if (summaries.length === jobs.length) progress.print(finish(job.task, summaries));
  });
  progress.close();
  // The end of a long log names every failed test.
  const { replays } = totalOf([...results.values()].flatMap(({ summaries }) => summaries));
  for (const command of replays) console.error(`Replay: ${command}`);
}
