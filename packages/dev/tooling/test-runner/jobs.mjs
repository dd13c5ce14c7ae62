// Divides the test files of a task into jobs. A job is one Jest process, and spends up to three seconds of CPU time on loading
// and compiling modules, so jobs are as large as the schedule allows.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import { IS_WINDOWS } from '../install/checkout.mjs';
import { groupTests, testsOf } from '../test-groups.mjs';
import { isUnitTest, runsLast, tierOf } from '../test-tiers.mjs';

/**
 * @typedef {{ name: string, directory: string, hash?: string, tier?: import('../test-tiers.mjs').Tier }} Task
 *   `test` or `test:cluster` of a package; without a tier, it has the files of both
 * @typedef {{ task: Task, name: string, paths: string[], fileCount: number, needsBuild: boolean, isLast: boolean, seconds: number }} Job
 *   `seconds` is the estimated duration
 */

const JOB_SECONDS_MAX = 60;
/** The estimated duration of a test file in seconds, where it is much longer than usual. */
const SLOW_FILES = [
  [/^acceptance\/test\/matrix\/paths\./, 200],
  [/^acceptance\/test\/matrix\/(changes|leaks|large-values|limits)\./, 100],
  // These mostly wait, so they would leave the cores idle at the end.
  [/^launcher\/test\/(borrowed-topics|mesh-outage|permissions|tenants)\./, 70],
  [/^(acceptance\/test\/matrix\/sample|simulator\/src\/agents\/scenarios\/components)\./, 60],
  [/^(conformance\/test\/(consul|namespace)|simulator\/src\/agents\/(drills\/drills|.*simulate-\w+))\./, 60],
  [/^launcher\/.*\.slow\.int\./, 15],
  [/^(client\/test\/package|gossip\/test\/stock-consul|nestjs\/test\/leader)\./, 40],
  [/^(simulator\/.*\.smoke|conformance\/test\/sample)\./, 30],
  [/^web-ui\/test\/actions\//, 30],
  [/\.ui\./, 12],
  [/^(acceptance|bench)\/.*\.int\.|^simulator\/src\/agents\//, 10],
  [/\.slow\./, 4],
  [/\.int\./, 0.5],
];
const USUAL_SECONDS = 0.1;

const isIntegration = (path) => path.endsWith('.int.test.ts');

/** @type {(task: Task) => string} */
export const idOf = ({ name, tier }) => `${name.replace(':', '-')}${tier ? `-${tier}` : ''}`;

/**
 * Returns the files of a task, without those that the package's configuration leaves out.
 *
 * @param {Task} task
 * @returns {string[]}
 */
export function filesOf({ name, directory, tier }) {
  const { scripts } = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8'));
  const { testPathIgnorePatterns = [] } = createRequire(import.meta.url)(join(directory, 'jest.config.cjs'));
  const ignored = testPathIgnorePatterns.map((pattern) => new RegExp(pattern.replace('<rootDir>', '')));
  const taskOf = (path) => ('test:cluster' in scripts && isIntegration(path) ? 'test:cluster' : 'test');
  const isInTier = (path) => !tier || tierOf(`${basename(directory)}/${path}`) === tier;
  const canRun = (path) => !IS_WINDOWS || isUnitTest(`${basename(directory)}/${path}`);
  return testsOf(directory)
    .filter(canRun)
    .filter((path) => taskOf(path) === name && isInTier(path) && !ignored.some((pattern) => pattern.test(`/${path}`)));
}

/**
 * Divides files into groups of similar duration. Each goes to the shortest group, the slowest file first.
 *
 * @param {readonly { path: string, seconds: number }[]} files
 * @returns {{ paths: string[], seconds: number }[]}
 */
function divide(files) {
  const total = files.reduce((sum, { seconds }) => sum + Math.min(seconds, JOB_SECONDS_MAX), 0);
  const groups = Array.from({ length: Math.ceil(total / JOB_SECONDS_MAX) }, () => ({ paths: [], seconds: 0 }));
  for (const { path, seconds } of files.toSorted((a, b) => b.seconds - a.seconds)) {
    const shortest = groups.reduce((found, group) => (group.seconds < found.seconds ? group : found));
    shortest.paths.unshift(path);
    shortest.seconds += seconds;
  }
  return groups;
}

/**
 * @param {Task} task
 * @param {readonly string[]} words select the files whose path has one of them
 * @returns {Job[]}
 */
export function jobsOf(task, words) {
  const secondsOf = (path) =>
    SLOW_FILES.find(([pattern]) => pattern.test(`${basename(task.directory)}/${path}`))?.[1] ?? USUAL_SECONDS;
  const files = filesOf(task)
    .filter((path) => words.length === 0 || words.some((word) => path.includes(word)))
    .map((path) => ({ path, seconds: secondsOf(path) }));
  const last = files.filter(({ path }) => runsLast(path));
  return [...divide(files.filter((file) => !last.includes(file))), ...divide(last)].map(({ paths, seconds }, index) => {
    const name = `${idOf(task)}-${index + 1}`;
    const needsBuild = !paths.every((path) => isUnitTest(`${basename(task.directory)}/${path}`));
    const isLast = paths.some(runsLast);
    return {
      task,
      name,
      paths: groupTests(task.directory, paths, name),
      fileCount: paths.length,
      needsBuild,
      isLast,
      seconds,
    };
  });
}
