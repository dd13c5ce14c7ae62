import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '@tribune/testkit';

const HOOK_MS = 200;
const TOOLING = join(ROOT, 'packages/dev/tooling');

/** Runs a package with these test files, and returns what the runner has reported. */
function runTests(tests: Readonly<Record<string, string>>) {
  // Jest finds its modules only inside of the repository. It reads each package.json below a package with tests, and
  // fails if one disappears meanwhile, so the project is in a package that has none.
  const parent = join(TOOLING, 'dist');
  mkdirSync(parent, { recursive: true });
  const project = mkdtempSync(join(parent, 'durations-'));
  const files = {
    'package.json': '{ "scripts": {} }',
    'jest.config.cjs': `module.exports = require(${JSON.stringify(join(TOOLING, 'jest-preset.cjs'))})(__dirname);`,
    ...tests,
  };
  try {
    mkdirSync(join(project, 'test'));
    for (const [path, text] of Object.entries(files)) writeFileSync(join(project, path), text);
    const { status, stderr } = spawnSync(process.execPath, [join(TOOLING, 'bin/test-package.mjs')], {
      cwd: project,
      encoding: 'utf8',
    });
    return { status, stderr, ...JSON.parse(readFileSync(join(project, 'dist/tests/test.json'), 'utf8')) };
  } finally {
    rmSync(project, { recursive: true, force: true });
  }
}

test('the runner keeps the duration of each file with its hooks, in a group and alone', () => {
  const slow = `beforeAll(() => new Promise((resolve) => setTimeout(resolve, ${HOOK_MS}))); test('a', () => {});`;
  const tests = {
    'test/grouped.test.ts': slow,
    'test/other.test.ts': "describe('inner', () => test('b', () => {}));",
    'test/alone.test.ts': `jest.setTimeout(60_000); ${slow}`,
  };
  const { status, passed, durationsMs } = runTests(tests);
  expect([status, passed, Object.keys(durationsMs).sort()]).toEqual([0, 3, Object.keys(tests).sort()]);
  for (const name of ['grouped', 'alone']) expect(durationsMs[`test/${name}.test.ts`]).toBeGreaterThan(HOOK_MS / 2);
});

test.each([
  ['a failed test', "throw new Error('seed 42')", 'seed 42'],
  ['a process that dies', "process.kill(process.pid, 'SIGKILL')", 'Jest ended with SIGKILL'],
])('the runner fails for %s, and prints the reason', (_, code, reason) => {
  expect(runTests({ 'test/a.test.ts': `test('a', () => { ${code}; });` })).toMatchObject({
    status: 1,
    failed: 1,
    stderr: expect.stringContaining(reason),
  });
});
