#!/usr/bin/env node
// The tasks `test` and `test:cluster` of turbo.json, in the folder of a package. The first runs unit and integration tests; the second,
// the integration tests of packages that start clusters in them. Words choose files:
// `node ../tooling/bin/test-package.mjs metrics`, `node ../tooling/bin/test-package.mjs cluster leases`.
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join, resolve } from 'node:path';
import { durationsOf, groupTests, testsOf } from '../test-groups.mjs';
import { root } from './installation.mjs';

/** Time for Jest to exit after its report; a longer one means that a test left a handle open. */
const ENDING_MS = 60_000;
/** Tests that take longer hang. */
const RUN_MS = 30 * 60_000;
const LOOK_MS = 1_000;
const tests = testsOf(process.cwd());
/** With one worker, such a package would run alone at the end. */
const isLarge = tests.length > 50;
/** turbo runs several packages at a time. A worker that has grown is replaced. */
const WORKERS = [
  `--maxWorkers=${process.env.TURBO_HASH && !isLarge ? 1 : 2}`,
  ...(process.env.TURBO_HASH ? ['--workerIdleMemoryLimit=1GB'] : []),
];

/** Tests with clusters wait for much of their time: they get longer than others before they count as hanging. */
const CLUSTER = ['--maxWorkers=3', '--testTimeout=600000'];

const isTimed = 'test:cluster' in JSON.parse(readFileSync('package.json', 'utf8')).scripts;
const isCluster = process.argv[2] === 'cluster';
const words = process.argv.slice(isCluster ? 3 : 2);
const report = join(process.cwd(), 'dist/tests', isCluster ? 'test:cluster.json' : 'test.json');

/** The files of this task, without those that the package's configuration leaves out; words choose among them. */
function chosenTests() {
  const { testPathIgnorePatterns = [] } = createRequire(import.meta.url)(resolve('jest.config.cjs'));
  const left = testPathIgnorePatterns.map((pattern) => new RegExp(pattern.replace('<rootDir>', '')));
  const isHere = (path) => !left.some((pattern) => pattern.test(`/${path}`));
  const isIntegration = (path) => path.endsWith('.int.test.ts');
  const isOfTask = isCluster ? isIntegration : (path) => !isTimed || !isIntegration(path);
  const ofTask = tests.filter((path) => isHere(path) && isOfTask(path));
  return words.length > 0 ? ofTask.filter((path) => words.some((word) => path.includes(word))) : ofTask;
}

function argumentsOfJest(chosen) {
  const files = groupTests(process.cwd(), chosen, isCluster ? 4 : 16);
  const options = ['--json', `--outputFile=${report}.new`, ...(isCluster ? CLUSTER : WORKERS)];
  // Named by path: no word of a path is a pattern.
  return ['--projects', process.cwd(), ...options, '--testMatch', '**/*.test.ts', '--runTestsByPath', ...files];
}

/** Jest in its own process group, so that processes started by tests can be killed with it. */
function startJest(chosen) {
  const jest = spawn(process.execPath, [join(root, 'node_modules/jest/bin/jest.js'), ...argumentsOfJest(chosen)], {
    cwd: root,
    stdio: ['ignore', 'ignore', 'inherit'],
    detached: true,
  });
  const kill = () => {
    try {
      process.kill(-jest.pid, 'SIGKILL');
    } catch {
      // Already ended.
    }
  };
  return { jest, kill };
}

/** Resolves when Jest has ended; `reason` is set if it had to be killed. */
function end({ jest, kill }) {
  return new Promise((resolve) => {
    const began = performance.now();
    let reportedAt;
    let reason;
    const watch = setInterval(() => {
      const now = performance.now();
      if (reportedAt === undefined && existsSync(`${report}.new`)) reportedAt = now;
      if (reportedAt !== undefined && now - reportedAt > ENDING_MS)
        reason = 'an open handle of a test kept the process running';
      else if (now - began > RUN_MS) reason = `no end after ${RUN_MS / 60_000} minutes`;
      if (reason) kill();
    }, LOOK_MS);
    jest.once('exit', (status) => {
      clearInterval(watch);
      kill();
      resolve({ status, reason });
    });
  });
}

function writeSummary({ status, reason }) {
  const full = existsSync(`${report}.new`) ? JSON.parse(readFileSync(`${report}.new`, 'utf8')) : undefined;
  rmSync(`${report}.new`, { force: true });
  // A file that cannot be loaded counts as a failure.
  const failed = (full?.numFailedTests ?? 0) + (full?.numRuntimeErrorTestSuites ?? 0);
  const hasProblem = !full || reason !== undefined || (status !== 0 && failed === 0);
  const summary = {
    passed: full?.numPassedTests ?? 0,
    failed: failed + (hasProblem ? 1 : 0),
    skipped: (full?.numPendingTests ?? 0) + (full?.numTodoTests ?? 0),
    durationsMs: durationsOf(process.cwd(), full?.testResults ?? []),
  };
  writeFileSync(report, `${JSON.stringify(summary)}\n`);
  return summary;
}

mkdirSync(join(report, '..'), { recursive: true });
for (const old of [report, `${report}.new`]) rmSync(old, { force: true });
const chosen = chosenTests();
// Without a file, Jest would run all.
if (chosen.length === 0) {
  writeFileSync(report, `${JSON.stringify({ passed: 0, failed: 0, skipped: 0 })}\n`);
  console.log(`${basename(process.cwd())}: no tests`);
  process.exit(0);
}
const running = startJest(chosen);
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
  process.on(signal, () => {
    running.kill();
    process.exit(130);
  });
const ended = await end(running);
if (ended.reason) console.error(`the tests of ${basename(process.cwd())}: ${ended.reason}`);
const { passed, failed, skipped } = writeSummary(ended);
console.log(`${basename(process.cwd())}: ${passed} passed, ${failed} failed, ${skipped} skipped`);
process.exit(failed > 0 ? 1 : 0);
