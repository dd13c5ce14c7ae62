import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Metrics, systemClock } from '@tribune/platform';
import { eventually, onLinux, RecordingLogger } from '@tribune/testkit';
import { Supervisor } from '../supervisor/supervisor';
import { ProcessComponent } from './process-component';

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'component-'))));
afterEach(() => rmSync(folder, { recursive: true }));

/** A process that runs `script`, with `socket` as its only argument. */
function component(script: string): ProcessComponent {
  const main = join(folder, 'main.js');
  writeFileSync(main, script);
  const socket = join(folder, 's');
  return new ProcessComponent(
    { name: 'helper', main, args: () => [socket], listensAt: () => ({ path: socket }) },
    systemClock,
  );
}

const LISTENS = 'require("node:net").createServer().listen(process.argv[2]);';

test('is ready when it listens, and stops at SIGTERM', async () => {
  const helper = component(LISTENS);
  const failed = jest.fn();
  await helper.start(failed);
  expect(helper.readiness()).toEqual({ ready: true });
  await helper.stop();
  expect(helper.readiness()).toEqual({ ready: false, reason: 'helper is not running' });
  expect(failed).not.toHaveBeenCalled();
});

test('the start fails if the process exits before it listens', async () => {
  await expect(component('process.exit(3)').start(() => undefined)).rejects.toThrow(
    'the process of helper exited with code 3',
  );
});

describe.each([
  ['a timer', setTimeout],
  ['a promise', queueMicrotask],
])('started from %s in a directory that it cannot enter', (_, schedule) => {
  test.each([
    ['with', { listensAt: () => ({ path: join(folder, 's') }) }],
    ['without', {}],
  ])('a process %s a listener fails to start', async (_name, listener) => {
    const missing = join(folder, 'missing');
    const options = { name: 'helper', main: 'main.js', args: () => [], folder: missing, ...listener };
    const helper = new ProcessComponent(options, systemClock);
    const failed = jest.fn();
    const started = new Promise((resolve) => schedule(() => resolve(helper.start(failed))));
    await expect(started).rejects.toThrow(`the process of helper cannot start in ${missing}: spawn `);
    expect(failed).not.toHaveBeenCalled();
    expect(helper.readiness().ready).toBe(false);
  });
});

test('reports an unexpected exit and its cause', async () => {
  const helper = component(LISTENS);
  const reason = new Promise<Error>(
    (resolve) => void helper.start(resolve).then(() => process.kill(helper.pid!, 'SIGKILL')),
  );
  expect((await reason).message).toBe('the process of helper was killed by SIGKILL');
});

onLinux('/proc').test('exits with the agent, even after SIGKILL', async () => {
  const main = join(folder, 'main.js');
  const socket = join(folder, 's');
  const endsWithParent = join(__dirname, '../../bin/end-with-parent.cjs');
  writeFileSync(main, LISTENS);
  // What ProcessComponent starts, under a parent that this test can kill.
  const argv = JSON.stringify(['--require', endsWithParent, main, socket]);
  const script = `
    const child = require('node:child_process').spawn(process.execPath, ${argv}, { stdio: ['pipe', 'ignore', 'inherit'], detached: true });
    console.log(child.pid);
    setInterval(() => undefined, 1000);`;
  const parent = spawn(process.execPath, ['-e', script], { stdio: ['ignore', 'pipe', 'inherit'] });
  const [pid] = await once(parent.stdout!, 'data');
  await eventually(() => existsSync(socket));
  parent.kill('SIGKILL');
  await eventually(() => commandOf(Number(pid)) === '');
});

/** Empty for a process that has ended, reaped or not. */
function commandOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8');
  } catch {
    return '';
  }
}

test('the supervisor restarts it as a new process', async () => {
  const helper = component(LISTENS);
  const supervisor = new Supervisor([helper], {
    clock: systemClock,
    logger: new RecordingLogger(),
    metrics: new Metrics(),
  });
  await supervisor.start();
  const first = helper.pid!;
  process.kill(first, 'SIGKILL');
  await eventually(() => helper.pid !== undefined && helper.pid !== first);
  await supervisor.stop();
  expect(helper.pid).toBeUndefined();
});
