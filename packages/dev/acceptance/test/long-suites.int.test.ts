import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '@tribune/testkit';

const logs = mkdtempSync(join(tmpdir(), 'tribune-long-suites-'));
afterAll(() => rmSync(logs, { recursive: true }));

const evaluate = (script: string): string =>
  execFileSync(process.execPath, ['--input-type=module', '--eval', script], {
    cwd: join(ROOT, 'packages/dev/tooling/suites'),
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
      empty: suite('echo "Tests:   2 skipped, 2 total"'),
      lacking: suite('exit 1', program('no-such-program')),
    }, { logs: ${JSON.stringify(logs)} })));`);
  expect(table.trimEnd().split('\n')).toEqual([
    expect.stringMatching(/^suite +result +passed +failed +skipped +time +note$/),
    expect.stringMatching(/^broken +FAILED +7 +1 +0 +\d+ s +exit code 3: see .*broken\.log$/),
    expect.stringMatching(/^twice +passed +9 +0 +2 +\d+ s$/),
    expect.stringMatching(/^empty +skipped +0 +0 +2 +\d+ s +no test ran/),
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

test('the rows that can run are those that the scripts name', () => {
  const rows = evaluate(`import { SUITES } from './suites.mjs';
    console.log(Object.keys(SUITES).filter((name) => SUITES[name].run).sort().join());`);
  const scripts = readFileSync(join(ROOT, 'package.json'), 'utf8').matchAll(/"test:(\S+)": .*suite\.mjs \1"/g);
  expect(new Set(Array.from(scripts, ([, name]) => name))).toEqual(new Set(rows.trim().split(',')));
});

test('Jest at the root follows imports between packages, and leaves out the long suites', () => {
  const words = [
    'node_modules/jest/bin/jest.js',
    '--listTests',
    '--findRelatedTests',
    'packages/dev/testkit/src/index.ts',
  ];
  const files = execFileSync(process.execPath, words, { cwd: ROOT, encoding: 'utf8' });
  expect(files).toContain('acceptance/test/long-suites.int.test.ts');
  expect(files).not.toContain('acceptance/test/hosts/');
});

test('a profile continues after an interruption, and repeats only what has not passed or whose subject has changed', () => {
  const sources = mkdtempSync(join(logs, 'sources-'));
  execFileSync('git', ['init', '--quiet', sources]);
  const write = (name: string, text: string): void => writeFileSync(join(sources, name), text);
  const run = (): string => {
    write('ran', '');
    evaluate(`
      import { ProfileRecord } from './profile-record.mjs';
      const sources = ${JSON.stringify(sources)};
      const record = new ProfileRecord(sources + '/record', sources);
      for (const name of ['a', 'b', 'c']) {
        const command = ['sh', '-c', 'cd "$0"; printf $1 >> ran; . ./$1', sources, name, String(record.firstSeed)];
        record.complete(name, { command, needs: [], subject: [name === 'a' ? 'a*' : 'other'] });
      }`);
    return readFileSync(join(sources, 'ran'), 'utf8');
  };
  write('a', 'true');
  write('b', 'kill $PPID');
  expect(run).toThrow();
  write('b', 'false');
  write('c', 'echo 0 passed, 0 failed, 1 skipped');
  expect(run()).toBe('bc');
  for (const name of ['b', 'c']) write(name, 'true');
  expect(run()).toBe('bc');
  write('a.md', 'A page.');
  expect(run()).toBe('');
  write('a', 'true # fixed');
  expect(run()).toBe('a');
});

test('the subjects of the release profile exist', () => {
  const samples = JSON.parse(
    evaluate(`import { releaseProfile } from './release-profile.mjs';
      console.log(JSON.stringify(Object.values(releaseProfile(1))));`),
  );
  expect(samples.flatMap(({ subject }) => subject).filter((path) => !existsSync(join(ROOT, 'packages', path)))).toEqual(
    [],
  );
});

test.each([
  ['--profile relase', 'There is no profile relase'],
  ['mesh --again', '--again needs --profile release'],
  ['mesh sim -- gateways', 'need exactly one suite'],
])('test:long refuses %s', (line, reason) => {
  const argv = [join(ROOT, 'packages/dev/tooling/bin/test-long.mjs'), '--dry-run', ...line.split(' ')];
  expect(spawnSync(process.execPath, argv, { encoding: 'utf8' })).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(reason),
  });
});

test('CONTRIBUTING.md names every long suite', () => {
  const names = evaluate(`import { SUITES } from './suites.mjs'; console.log(Object.keys(SUITES).join());`);
  const page = readFileSync(join(ROOT, 'CONTRIBUTING.md'), 'utf8');
  expect(
    names
      .trim()
      .split(',')
      .filter((name) => !page.includes(`\`${name}\``)),
  ).toEqual([]);
});
