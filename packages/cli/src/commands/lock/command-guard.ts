import { spawn } from 'node:child_process';
import { join } from 'node:path';

/** The guard needs compiled code, also when tests run from the sources. */
const FOLDER = __filename.endsWith('.ts') ? join(__dirname, '../../../dist/commands/lock') : __dirname;

/** A process that ends the command if this one is killed. The command would otherwise go on beside the next holder's. */
export class CommandGuard {
  // In a session of its own, the guard gets no signal that is meant for this process and its group.
  private readonly process = spawn(process.execPath, ['--disable-sigusr1', join(FOLDER, 'guard-worker.js')], {
    stdio: ['pipe', 'ignore', 'ignore'],
    env: { ...process.env, NODE_OPTIONS: '' },
    detached: true,
    windowsHide: true,
  });

  constructor(onFailure: (error: Error) => void) {
    this.process.on('error', onFailure).unref();
    this.process.stdin?.on('error', () => undefined);
  }

  /** The guard is to end these processes and their descendants. */
  add(...pids: readonly (number | undefined)[]): void {
    this.process.stdin?.write(`${pids.join(' ')} `);
  }

  dismiss(): void {
    this.process.kill();
  }
}
