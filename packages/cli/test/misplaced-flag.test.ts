import { run } from '../src/run';
import { FakeTerminal } from './fake-terminal';

test.each([
  [['kv', 'get', 'a', '-token=secret'], 'The flag -token must come before the arguments.\n'],
  [['kv', 'put', 'a', '1', '--cas'], 'The flag --cas must come before the arguments.\n'],
  [['kv', 'put', 'a', '1', '-2'], 'got 3)\n'],
])('%j ends with %j', async (argv, end) => {
  const terminal = new FakeTerminal({});
  expect(await run(argv, terminal)).toBe(1);
  expect(terminal.stderr.slice(-end.length)).toBe(end);
});
