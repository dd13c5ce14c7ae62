import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { onLinux } from '../../../../dev/testkit/src/skipping';
import { startChild } from './start-child';

async function run(argv, options) {
  const child = startChild(argv, options);
  return { output: (await child.output.toArray()).join(''), ...(await child.ended) };
}

test('a script can open its streams as files', async () => {
  const script = 'sleep 0.1; cat /dev/stdin; echo out >/dev/stdout; echo err >/dev/stderr; exit 3';
  const result = await run(['sh', '-c', script], { input: { text: 'in\n' } });
  expect(result).toEqual({ kind: 'exited', code: 3, signal: null, output: 'in\nout\nerr\n' });
});

test('input larger than a pipe arrives whole, or is ignored', async () => {
  const input = { text: 'x'.repeat(1 << 20) };
  expect((await run(['wc', '-c'], { input })).output.trim()).toBe(String(1 << 20));
  expect(await run(['true'], { input })).toMatchObject({ code: 0 });
});

test.each([
  [['no-such-program'], 'exec: "no-such-program": executable file not found in $PATH'],
  [['/no/such/program'], 'fork/exec /no/such/program: no such file or directory'],
  [['echo', 'a\0b'], expect.stringMatching(/^fork\/exec echo: .*null bytes/)],
])('%j does not start', async (argv, failure) => {
  expect(await run(argv, { input: { text: 'in' } })).toEqual({ kind: 'notStarted', failure, output: '' });
});

onLinux('its C library and /proc').test('no descriptor stays open', async () => {
  const open = () => readdirSync('/proc/self/fd').length;
  const before = open();
  for (let count = 0; count < 20; count++) await run([count % 2 ? 'cat' : '/none'], { input: { text: 'in' } });
  expect(open()).toBeLessThan(before + 10);
});

onLinux('its C library and /proc').test('without free descriptors a start fails, and later ones work', () => {
  const program = `
    const fs = require('node:fs');
    const { startChild } = require(${JSON.stringify(join(__dirname, '../../dist/child/start-child.js'))});
    const run = async () => {
      const child = startChild(['cat', '/dev/stdin'], { input: { text: 'works' } });
      const [output, { failure }] = await Promise.all([child.output.toArray(), child.ended]);
      return failure ?? output.join('');
    };
    (async () => {
      const results = new Set([await run()]);
      const held = [];
      try { for (;;) held.push(fs.openSync('/dev/null')); } catch {}
      for (let freed = 0; freed < 12; freed++, fs.closeSync(held.pop())) results.add(await run());
      fs.writeSync(1, JSON.stringify([[...results], await run()]));
    })();`;
  const printed = execFileSync('sh', ['-c', 'ulimit -n 64; exec "$0" -e "$1"', process.execPath, program]);
  const [results, last] = JSON.parse(String(printed));
  expect(results).toContain('fork/exec cat: too many open files');
  expect(last).toBe('works');
});
