import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ROOT } from '../src/child';

const HOOK_MS = 200;
const TOOLING = join(ROOT, 'packages/tooling');

test('the runner keeps the duration of each file with its hooks, in a group and alone', async () => {
  // Jest finds its modules only inside of the repository.
  const parent = join(ROOT, 'packages/acceptance/dist');
  mkdirSync(parent, { recursive: true });
  const project = mkdtempSync(join(parent, 'durations-'));
  const slow = `beforeAll(() => new Promise((resolve) => setTimeout(resolve, ${HOOK_MS}))); test('a', () => {});`;
  const files = {
    'package.json': '{ "scripts": {} }',
    'jest.config.cjs': `module.exports = require(${JSON.stringify(join(TOOLING, 'jest-preset.cjs'))})(__dirname);`,
    'test/grouped.test.ts': slow,
    'test/other.test.ts': "describe('inner', () => test('b', () => {}));",
    'test/alone.test.ts': `jest.setTimeout(60_000); ${slow}`,
  };
  try {
    mkdirSync(join(project, 'test'));
    for (const [path, text] of Object.entries(files)) writeFileSync(join(project, path), text);
    await promisify(execFile)(process.execPath, [join(TOOLING, 'bin/test-package.mjs')], { cwd: project });
    const { passed, durationsMs } = JSON.parse(readFileSync(join(project, 'dist/tests/test.json'), 'utf8'));
    expect([passed, Object.keys(durationsMs).sort()]).toEqual([3, Object.keys(files).slice(2).sort()]);
    for (const name of ['grouped', 'alone']) expect(durationsMs[`test/${name}.test.ts`]).toBeGreaterThan(HOOK_MS / 2);
  } finally {
    rmSync(project, { recursive: true, force: true });
  }
});
