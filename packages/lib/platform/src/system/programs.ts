import type { ChildProcess } from 'node:child_process';
import { IS_WINDOWS } from './system';

/** With these options, `cmd` removes the outer quotes of its script and nothing else. */
export const CMD_OPTIONS: readonly string[] = ['/S', '/C'];

/** Returns the arguments for `startChild` that run a script in this shell, or in the system's. */
export function shellCommand(script: string, shell?: string): [string, ...string[]] {
  if (!IS_WINDOWS) return [shell || '/bin/sh', '-c', script];
  return !shell || /(^|[\\/])cmd(\.exe)?$/i.test(shell)
    ? [shell || 'cmd', ...CMD_OPTIONS, script]
    : [shell, '-c', script];
}

/** Has a supervised child read its files again. Windows has no signal for that, so the child ends and is restarted. */
export const askToReload = (child: ChildProcess): boolean => child.kill(IS_WINDOWS ? 'SIGTERM' : 'SIGHUP');
