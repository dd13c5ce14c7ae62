import { mkdtempSync, rmSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import { processTree } from './agent';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** This also finds the load generators, and the agents of a cluster that is still starting. */
function killDescendants(): void {
  for (const pid of processTree(process.pid).slice(1)) {
    try {
      process.kill(pid, 'SIGKILL');
    } catch {
      // The process has exited meanwhile.
    }
  }
}

const exit = (signal: NodeJS.Signals): never => process.exit(128 + constants.signals[signal]);

/** Gives the work a temporary directory. If a signal or an error ends the program meanwhile, no process is left behind. */
export async function inWorkspace<T>(work: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'tribune-bench-'));
  const remove = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  const abandon = (): void => {
    killDescendants();
    remove();
  };
  process.on('exit', abandon);
  for (const signal of SIGNALS) process.on(signal, exit);
  try {
    return await work(folder);
  } finally {
    for (const signal of SIGNALS) process.off(signal, exit);
    process.off('exit', abandon);
    remove();
  }
}
