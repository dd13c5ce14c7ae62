import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { join } from 'node:path';

const SIGNALS = join(__dirname, '../../tooling/bundle/signals.cjs');

test('a version of Node without the undocumented `_debugEnd` starts', async () => {
  const script = `delete process._debugEnd; require(${JSON.stringify(SIGNALS)})`;
  expect(await once(spawn(process.execPath, ['-e', script]), 'exit')).toEqual([0, null]);
});

test('signals that Consul survives end no program, and open no debugger', async () => {
  const script = 'setInterval(() => process.stdout.write("."), 20)';
  const child = spawn(process.execPath, ['--require', SIGNALS, '-e', script], { env: { PATH: process.env.PATH } });
  let errors = '';
  child.stderr.on('data', (text) => (errors += String(text)));
  await once(child.stdout, 'data');
  for (const signal of ['SIGUSR1', 'SIGUSR2', 'SIGPWR', 'SIGALRM', 'SIGIO'] as const) {
    // macOS has no SIGPWR.
    if (!(signal in constants.signals)) continue;
    child.kill(signal);
    await once(child.stdout, 'data');
  }
  child.kill('SIGTERM');
  expect(await once(child, 'exit')).toEqual([null, 'SIGTERM']);
  expect(errors).toBe('');
});

test.each([
  ['without a handler', '', 2],
  ['with a handler of its own', 'process.on("SIGQUIT", () => process.exit(0));', 0],
])('SIGQUIT dumps no core of a program %s', async (_case, handler, code) => {
  const script = `${handler} setInterval(() => process.stdout.write("."), 20)`;
  const child = spawn(process.execPath, ['--require', SIGNALS, '-e', script]);
  await once(child.stdout, 'data');
  child.kill('SIGQUIT');
  expect(await once(child, 'exit')).toEqual([code, null]);
});
