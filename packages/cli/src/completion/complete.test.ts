import { FakeTerminal } from '../../test/fake-terminal';
import { flagsOf } from '../commands/command';
import { commands, manualOf, type Group } from '../commands/tree';
import { run } from '../run';
import { complete } from './complete';

test('offers the subcommands of a group, or those that begin with the last word', () => {
  expect(complete('tribune ')).toEqual(Object.keys(commands).sort());
  expect(complete('/usr/bin/tribune kv ')).toEqual([
    'approve',
    'changes',
    'delete',
    'diff',
    'export',
    'get',
    'history',
    'import',
    'propose',
    'purge',
    'put',
    'release',
    'replicate',
    'restore',
    'watchers',
    'withdraw',
  ]);
  expect(complete('tribune  operator raft  tr')).toEqual(['transfer-leader']);
});

test('offers every flag of a command after a dash, with one dash or two', () => {
  const put = manualOf((commands['kv'] as Group).commands['put'] as never);
  expect(complete('tribune kv put -')).toEqual([...Object.keys(flagsOf(put)), 'help'].map((one) => `-${one}`).sort());
  expect(complete('tribune kv get -stale --tok')).toEqual(['--token', '--token-file']);
  expect(complete('tribune agent -config-f')).toEqual(['-config-file', '-config-format']);
  expect(complete('tribune -')).toEqual(['-autocomplete-install', '-autocomplete-uninstall', '-help', '-version']);
});

test.each([
  'tribune',
  'tribune no-such ',
  'tribune kv no-such ',
  'tribune agent -config-dir ',
  'tribune agent -node -',
])('leaves %j to the shell', (line) => expect(complete(line)).toEqual([]));

test('answers a shell up to the cursor, which COMP_POINT gives in bytes', async () => {
  const terminal = new FakeTerminal({ env: { COMP_LINE: 'tribune kv ü', COMP_POINT: '11' } });
  expect(await run([], terminal)).toBe(0);
  expect(terminal.stdout).toBe(`${complete('tribune kv ').join('\n')}\n`);
});
