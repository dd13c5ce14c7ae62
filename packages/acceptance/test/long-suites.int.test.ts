import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '@tribune/testkit';

const logs = mkdtempSync(join(tmpdir(), 'tribune-long-suites-'));
afterAll(() => rmSync(logs, { recursive: true }));

const evaluate = (script: string): string =>
  execFileSync(process.execPath, ['--input-type=module', '--eval', script], {
    cwd: join(ROOT, 'packages/tooling/suites'),
    encoding: 'utf8',
    stdio: 'pipe',
  });

test('one table shows every suite: its counts, its failure, or why it was skipped', () => {
  const table = evaluate(`
    import { program } from './requirements.mjs';
    import { runSuites, tableOf } from './run-suites.mjs';
    const suite = (script, ...needs) => ({ command: ['sh', '-c', script], needs });
    console.log(tableOf(runSuites({
      broken: suite('echo 7 passed, 1 failed, 0 skipped; exit 3'),
      twice: suite('echo "Tests:   2 skipped, 5 passed, 7 total" >&2; echo "Tests:   4 passed, 4 total" >&2', program('sh')),
      lacking: suite('exit 1', program('no-such-program')),
    }, { logs: ${JSON.stringify(logs)} })));`);
  expect(table.trimEnd().split('\n')).toEqual([
    expect.stringMatching(/^suite +result +passed +failed +skipped +time +note$/),
    expect.stringMatching(/^broken +FAILED +7 +1 +0 +\d+ s +exit code 3: see .*broken\.log$/),
    expect.stringMatching(/^twice +passed +9 +0 +2 +\d+ s$/),
    expect.stringMatching(/^lacking +skipped +needs no-such-program$/),
  ]);
  expect(readFileSync(join(logs, 'broken.log'), 'utf8')).toContain('7 passed');
});

test('every test script that CI does not run is among the long suites', () => {
  const commands = evaluate(`import { SUITES } from './suites.mjs'; console.log(JSON.stringify(SUITES));`);
  const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const long = Object.keys(scripts).filter((name) => /^test:(?!unit$|full$|long$)/.test(name));
  expect(long.length).toBeGreaterThan(10);
  expect(long.filter((name) => !commands.includes(`"${name}"`))).toEqual([]);
});
