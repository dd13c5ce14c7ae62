import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';

/** Time between SIGTERM and SIGKILL. */
const KILL_AFTER_MS = 5_000;

export async function stopProcess(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const exited = once(child, 'exit');
  child.kill('SIGTERM');
  const timer = setTimeout(() => child.kill('SIGKILL'), KILL_AFTER_MS);
  await exited;
  clearTimeout(timer);
}
