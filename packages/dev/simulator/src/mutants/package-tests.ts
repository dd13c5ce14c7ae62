import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { wrap } from './mutations';
import { codeOf, PACKAGES, sourceOf, type Mutant } from './sample';

const JEST = join(PACKAGES, '../node_modules/jest/bin/jest.js');
const TIMEOUT_MS = 900_000;
const TEST_TIMEOUT_MS = 60_000;

/** Whether the tests of each file pass without a mutant. */
const baselines = new Map<string, boolean>();

/** Whether a mutant fails those quick tests of its package that import its module, directly or not. */
export function failsPackageTests(mutant: Mutant): boolean {
  const { path } = mutant;
  if (passes(path, wrap(codeOf(path), [mutant]))) return false;
  if (!baselines.has(path)) baselines.set(path, passes(path, codeOf(path)));
  if (!baselines.get(path)) throw new Error(`the tests of ${path} fail without a mutant`);
  return true;
}

/** Jest runs the sources, so a transformer gives it this code in the place of one. No file of the project changes. */
function passes(path: string, code: string): boolean {
  const directory = mkdtempSync(join(tmpdir(), 'tribune-mutant-'));
  try {
    const transformer = join(directory, 'transformer.cjs');
    writeFileSync(transformer, `exports.process = () => (${JSON.stringify({ code })});`);
    const cwd = join(PACKAGES, path.split('/dist/')[0]!);
    const own = require(join(cwd, 'jest.config.cjs')) as { readonly transform: object };
    const transform = { [`${sourceOf(path).slice(PACKAGES.length)}$`]: transformer, ...own.transform };
    const config = { ...own, transform, testTimeout: TEST_TIMEOUT_MS, testPathIgnorePatterns: ['\\.slow\\.'] };
    const flags = ['-i', '--bail', '--forceExit', '--passWithNoTests', '--findRelatedTests', sourceOf(path)];
    const args = [JEST, '--config', JSON.stringify(config), ...flags];
    return spawnSync(process.execPath, args, { cwd, stdio: 'ignore', timeout: TIMEOUT_MS }).status === 0;
  } finally {
    rmSync(directory, { recursive: true });
  }
}
