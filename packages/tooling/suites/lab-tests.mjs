import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '../bin/setup.mjs';

const options = process.argv.slice(2).filter((word) => word.startsWith('-'));

/** The arguments that choose test files. The others go to Jest. */
export const words = process.argv.slice(2).filter((word) => !options.includes(word));

/**
 * Runs the acceptance tests whose paths match, one at a time, and exits with their status.
 * @param {string} pattern
 * @param {Record<string, string>} variables
 * @param {string[]} jestOptions
 */
export function runLabTests(pattern, variables, jestOptions = options) {
  const jest = [join(root, 'node_modules/jest/bin/jest.js'), '--projects', 'packages/acceptance', '--runInBand'];
  // A lab whose start has failed is removed only when Jest exits.
  const args = [...jest, '--verbose', '--forceExit', ...jestOptions, '--testPathPatterns', pattern];
  const env = { ...process.env, ...variables };
  process.exit(spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit', env }).status ?? 1);
}
