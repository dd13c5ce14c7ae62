import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, onLinux } from '@tribune/testkit';
import { scriptProbe } from './script-probe';

const run = (args: string[], timeoutMs = 10_000, signal = new AbortController().signal) =>
  scriptProbe({ args, timeoutMs, outputBytesMax: 4096 }).run(signal);
const shell = (line: string, timeoutMs?: number) => run(['sh', '-c', line], timeoutMs);

test('arguments are not interpreted by a shell', async () => {
  expect((await run(['echo', '$HOME; exit 1'])).output).toBe('$HOME; exit 1\n');
});

test('a long output is truncated at the start', async () => {
  const { output } = await shell('head -c 100000 /dev/zero | tr "\\0" x; echo end');
  expect(output).toMatch(/^Captured 4096 of 100004 bytes\n\.\.\.\nx+end\n$/);
});

test('a missing program is critical', async () => {
  expect(await run(['no-such-program-here'])).toEqual({
    status: 'critical',
    output: 'exec: "no-such-program-here": executable file not found in $PATH',
  });
});

onLinux('/proc').test('after its timeout a script is killed with its child processes', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'script-'));
  const pidFile = join(folder, 'pid');
  const { status, output } = await shell(`echo partial; sleep 1000 & echo $! > ${pidFile}; wait`, 3_000);
  expect([status, output]).toEqual(['critical', 'Timed out (3s) running check\n\npartial\n']);
  const pid = Number(await readFile(pidFile, 'utf8'));
  await rm(folder, { recursive: true });
  await eventually('the end of the child', () => isGone(pid));
});

test('a stopped check kills its script', async () => {
  const stop = new AbortController();
  const running = run(['sleep', '1000'], 60_000, stop.signal);
  stop.abort();
  expect((await running).status).toBe('critical');
});

/** A killed process is gone, or a zombie that was not reaped yet. */
async function isGone(pid: number): Promise<boolean> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '');
  return !/\) [^ZX]/.test(stat);
}
