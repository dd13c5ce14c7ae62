// Most long suites run a directory of packages/dev/acceptance/test, which Jest skips unless the suite's variable is set.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '../bin/installation.mjs';

/** @typedef {(args: readonly string[]) => number | Promise<number>} Run runs a suite in a built checkout, and returns its exit status */

export const JEST = [
  join(root, 'node_modules/jest/bin/jest.js'),
  '--projects',
  'packages/dev/acceptance',
  '--runInBand',
  '--verbose',
];

/** @type {(args: readonly string[]) => string[]} */
export const wordsIn = (args) => args.filter((arg) => !arg.startsWith('-'));

/** @type {(args: readonly string[]) => string[]} */
export const optionsIn = (args) => args.filter((arg) => arg.startsWith('-'));

/**
 * Runs Node in the root directory, and returns its exit status.
 * @param {readonly string[]} args
 * @param {Record<string, string>} [variables]
 * @returns {number}
 */
export const runNode = (args, variables) =>
  spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit', env: { ...process.env, ...variables } }).status ?? 1;

/**
 * Runs the tests of a directory one at a time, and returns their exit status.
 * @param {string} directory
 * @param {Record<string, string>} variables
 * @param {readonly string[]} [args] are words that select files, and options for Jest
 * @returns {number}
 */
export function runAcceptance(directory, variables, args = []) {
  const pattern = `test/${directory}/.*(${wordsIn(args).join('|')})`;
  // A lab whose start has failed is removed only when Jest exits.
  return runNode([...JEST, '--forceExit', ...optionsIn(args), '--testPathPatterns', pattern], variables);
}
