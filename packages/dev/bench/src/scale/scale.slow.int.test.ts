import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { onLinux } from '@tribune/testkit';

const PROGRAM = join(__dirname, '../../bin/scale.mjs');

/** The exit code is ignored, because an overloaded machine can cause an election. */
const output = (...words: string[]): Promise<string> =>
  new Promise((resolve) => execFile(process.execPath, [PROGRAM, ...words], (_, out, errors) => resolve(out + errors)));

onLinux('further loopback addresses and /proc').test.each([
  ['--agents', '6', '21700'],
  ['--proxies', '6', '21720'],
])('virtual members are understood by real servers: %s %s', async (kind, count, port) => {
  const table = await output(kind, count, '--only', 'deploy', '--port', port);
  expect(table).toMatch(/\| all start \| [\d.]+ \|.*\n\| rolling deploy \| [\d.]+ \|/);
});

test('a wrong option is named', async () => {
  expect(await output('--agents', 'many')).toContain('--agents: "many" is not a positive whole number');
  expect(await output('--agents', '5', '--only', 'ilde')).toContain('there is no scenario "ilde"');
});
