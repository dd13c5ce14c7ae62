import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { CodedError, type Clock } from '@tribune/platform';

class ProcessExitedError extends CodedError<{ code: 'PROCESS_EXITED'; component: string }> {}

/** A signal has ended the process, for example that of the OOM killer. */
export class ProcessKilledError extends ProcessExitedError {}

/** `what` continues: the process of … */
export const processError = (component: string, what: string): Error =>
  new ProcessExitedError({ code: 'PROCESS_EXITED', component }, `the process of ${component} ${what}`);

export const exitError = (component: string, code: number | null, signal: string | null): Error =>
  signal === null
    ? processError(component, `exited with code ${code}`)
    : new ProcessKilledError(
        { code: 'PROCESS_EXITED', component },
        `the process of ${component} was killed by ${signal}`,
      );

/** Resolves when the child has ended: after SIGTERM, or after SIGKILL if it still runs then. */
export async function endChild(child: ChildProcess | undefined, clock: Clock, timeoutMs: number): Promise<void> {
  if (!child || child.exitCode !== null || child.signalCode !== null) return;
  const exit = once(child, 'exit');
  child.kill('SIGTERM');
  const killTimer = clock.setTimer(timeoutMs, () => void child.kill('SIGKILL'));
  await exit;
  killTimer.cancel();
}

/** No signal opens the debugger, not even in the moment before the program is loaded. */
export const WITHOUT_DEBUGGER = '--disable-sigusr1';
