#!/usr/bin/env node
// `npm run lint`, `npm run typecheck`: installs, then runs tasks of turbo.json for all packages that changed. Options go to turbo:
// `npm run lint -- --filter=@tribune/cli`.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { delimiter, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { install, root } from './installation.mjs';

const programs = join(root, 'node_modules/.bin');
const turbo = join(root, 'node_modules/turbo/bin/turbo');
/** What a task printed is shown when it has run, not when it comes from the cache. */
const QUIET = ['--output-logs=new-only', '--log-prefix=none'];

const processOptions = (stdout) => ({
  cwd: root,
  stdio: ['ignore', stdout, 2],
  maxBuffer: Infinity,
  env: {
    ...process.env,
    // turbo starts the tasks with pnpm, which users need not have installed.
    PATH: `${programs}${delimiter}${process.env.PATH}`,
    // Results are kept for each version of Node. Not TRIBUNE_…: the services refuse variables that they do not know.
    NODE_OF_RESULTS: process.version,
    TURBO_TELEMETRY_DISABLED: '1',
    TURBO_NO_UPDATE_NOTIFIER: '1',
  },
});

function runTurbo(args, stdout) {
  const result = spawnSync(process.execPath, [turbo, 'run', ...args], processOptions(stdout));
  if (result.error) throw result.error;
  return result;
}

/** Runs tasks and returns the exit status. */
export function runTasks(tasks, options = []) {
  return runTurbo([...tasks, ...QUIET, ...options], 2).status ?? 1;
}

/**
 * Starts tasks, and resolves with the exit status.
 *
 * @param {readonly string[]} tasks
 * @returns {Promise<number>}
 */
export async function startTasks(tasks) {
  const child = spawn(process.execPath, [turbo, 'run', ...tasks, ...QUIET], processOptions(2));
  process.on('exit', () => child.kill());
  const [status] = await once(child, 'exit');
  return status ?? 1;
}

/**
 * Returns these tasks of all packages that have them, each with the hash of everything that it depends on.
 *
 * @param {readonly string[]} names
 * @param {readonly string[]} options for turbo, such as a filter
 * @returns {{ name: string, directory: string, hash: string }[]}
 */
export function findTasks(names, options) {
  const { status, stdout } = runTurbo([...names, '--dry-run=json', ...options], 'pipe');
  if (status !== 0) process.exit(status ?? 1);
  return JSON.parse(stdout)
    .tasks.filter(({ task, command }) => names.includes(task) && command !== '<NONEXISTENT>')
    .map(({ task, directory, hash }) => ({ name: task, directory: join(root, directory), hash }));
}

if (resolve(process.argv[1] ?? '') === fileURLToPath(import.meta.url)) {
  install('all');
  const words = process.argv.slice(2);
  const isOption = (word) => word.startsWith('-');
  process.exit(
    runTasks(
      words.filter((word) => !isOption(word)),
      ['--continue', ...words.filter(isOption)],
    ),
  );
}
