import { spawn } from 'node:child_process';
import { join } from 'node:path';
import type { Child } from '../../child/child';

/** The guard needs compiled code, also when tests run from the sources. */
const FOLDER = __filename.endsWith('.ts') ? join(__dirname, '../../../dist/commands/lock') : __dirname;

/** Starts the command beside a process that ends it if this one is killed. Otherwise it would go on beside the next holder's. */
export function startGuarded(start: () => Child, onFailure: (error: Error) => void): Child {
  // In a session of its own, the guard gets no signal that is meant for this process and its group.
  const guard = spawn(process.execPath, ['--disable-sigusr1', join(FOLDER, 'guard-worker.js')], {
    stdio: ['pipe', 'ignore', 'ignore'],
    env: { ...process.env, NODE_OPTIONS: '' },
    detached: true,
    windowsHide: true,
  });
  guard.on('error', onFailure).unref();
  const child = start();
  guard.stdin.on('error', () => undefined).write(`${child.pid ?? ''}\n`);
  void child.ended.then(() => guard.kill());
  return child;
}
