import { BUILD } from '@tribune/platform/version';

const VERSION_TIMEOUT_MS = 5_000;

/** Returns the command that has started this process. */
const ownCommand = (): string =>
  (require('node:sea') as typeof import('node:sea')).isSea() ? process.argv0 : process.argv[1]!;

/** Returns whether the command now starts an older build than the running one. It returns false if it cannot tell. */
export async function isRolledBack(command: string = ownCommand(), ownDate: string = BUILD.date): Promise<boolean> {
  const { execFile } = require('node:child_process') as typeof import('node:child_process');
  const options = { timeout: VERSION_TIMEOUT_MS, killSignal: 'SIGKILL' } as const;
  try {
    const output = await new Promise<string>((resolve) =>
      execFile(command, ['version', '-format=json'], options, (_, stdout) => resolve(stdout)),
    );
    return Date.parse((JSON.parse(output) as { BuildDate: string }).BuildDate) < Date.parse(ownDate);
  } catch {
    return false;
  }
}
