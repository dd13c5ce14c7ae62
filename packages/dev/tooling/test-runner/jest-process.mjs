// Runs one job in a Jest process of its own, so that nothing which a test leaves behind reaches the next job.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { IS_WINDOWS, root } from '../install/checkout.mjs';
import { SIMULATOR_FLAGS } from '../simulator-flags.mjs';
import { durationsOf } from '../test-groups.mjs';
import { replayCommands } from './replay.mjs';

/** @typedef {{ passed: number, failed: number, skipped: number, needs: string[], replays: string[], durationsMs: Record<string, number> }} Summary */

/** Tests that take longer hang. */
const RUN_MS = 60 * 60_000;
/** Tests with clusters get longer before they count as hanging. The longest takes three minutes of a core, which it shares with up to three others. */
const CLUSTER = ['--testTimeout=1800000'];

/** The log file of each running process. */
const running = new Map();

/** Each Jest has its own process group, so that the processes which its tests have started end with it. */
function kill(jest) {
  try {
    process.kill(IS_WINDOWS ? jest.pid : -jest.pid, 'SIGKILL');
  } catch {
    // The group has ended already.
  }
}

/** Ends all running jobs, and prints what they have reported until now. */
export function killJobs() {
  for (const [jest, log] of running) {
    kill(jest);
    console.error(readFileSync(log, 'utf8'));
  }
}

/** Resolves with the exit status, or with the signal that has ended Jest. */
async function runJest(nodeFlags, args, log, env) {
  const output = openSync(log, 'w');
  const jest = spawn(process.execPath, [...nodeFlags, join(root, 'node_modules/jest/bin/jest.js'), ...args], {
    cwd: root,
    env: { ...process.env, ...env },
    stdio: ['ignore', output, output],
    detached: !IS_WINDOWS,
    timeout: RUN_MS,
    killSignal: 'SIGKILL',
  });
  closeSync(output);
  running.set(jest, log);
  const [status, signal] = await once(jest, 'exit');
  running.delete(jest);
  kill(jest);
  return status ?? signal;
}

/** Returns what each skipped test needs. `skipUnless` of testkit puts that at the end of a title. */
const needsOf = (results) =>
  results
    .flatMap(({ assertionResults }) => assertionResults.filter(({ status }) => status === 'pending'))
    .flatMap(({ ancestorTitles, title }) =>
      [...ancestorTitles, title].flatMap((one) => / \(needs (.+)\)$/.exec(one)?.[1] ?? []),
    );

/**
 * Prints Jest's output only if a test has failed.
 *
 * @param {import('./jobs.mjs').Job} job
 * @param {Record<string, string>} [env] further variables
 * @returns {Promise<Summary>}
 */
export async function runJob({ task, name, paths }, env) {
  const [report, log] = ['json', 'log'].map((ending) => join(task.directory, `dist/tests/groups/${name}.${ending}`));
  rmSync(report, { force: true });
  const options = ['--runInBand', '--forceExit', '--verbose=false', '--json', `--outputFile=${report}`];
  if (task.name === 'test:cluster') options.push(...CLUSTER);
  // The files are named by path, so no word of a path is a pattern.
  const files = ['--testMatch', '**/*.test.ts', '--runTestsByPath', ...paths];
  const nodeFlags = basename(task.directory) === 'simulator' && task.tier !== 'quick' ? SIMULATOR_FLAGS : [];
  const status = await runJest(nodeFlags, ['--projects', task.directory, ...options, ...files], log, env);
  const full = existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')) : undefined;
  // A file that cannot be loaded counts as a failure, and so does a process that has crashed.
  const failed = full ? full.numFailedTests + full.numRuntimeErrorTestSuites || Number(status !== 0) : 1;
  if (failed > 0) console.error(`${readFileSync(log, 'utf8')}Jest ended with ${status}. Its output is in ${log}\n`);
  return {
    passed: full?.numPassedTests ?? 0,
    failed,
    skipped: full ? full.numPendingTests + full.numTodoTests : 0,
    needs: needsOf(full?.testResults ?? []),
    replays: replayCommands(task.directory, full?.testResults ?? []),
    durationsMs: durationsOf(task.directory, full?.testResults ?? []),
  };
}
