// Reads the IDs of processes from standard input, and ends them when the input closes. See `command-guard.ts`.
import { text } from 'node:stream/consumers';
import { foregroundClock, sleep } from '@tribune/platform/clock';
import { ProcessTree } from '@tribune/platform/system';
import { KILL_GRACE_MS, POLL_MS } from './lock-timing';

async function endCommand(pid: number): Promise<void> {
  const tree = new ProcessTree(pid);
  const deadlineMs = foregroundClock.monotonicMs() + KILL_GRACE_MS;
  send(pid, 'SIGTERM');
  tree.terminate();
  while (foregroundClock.monotonicMs() < deadlineMs) {
    if (!send(pid, 0) && tree.descendants().length === 0) return;
    await sleep(foregroundClock, POLL_MS);
  }
  tree.kill();
  send(pid, 'SIGKILL');
}

/** Returns whether the process still exists. */
function send(pid: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, signal);
  } catch {
    return false;
  }
}

void text(process.stdin).then((pids) => Promise.all((pids.match(/\d+/g) ?? []).map(Number).map(endCommand)));
