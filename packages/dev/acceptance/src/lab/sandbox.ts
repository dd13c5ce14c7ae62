import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../client-program';

const SCRIPT = join(__dirname, 'sandbox.sh');

/**
 * A sandbox has its own processes, mounts, network and cgroups. It has no route out, and the kernel's settings are read-only in it,
 * apart from those of its network. It vanishes with the process that has started it, however that ends. It needs root.
 */
export class Sandbox {
  private constructor(
    /** Commands start in this directory, which is removed with the sandbox. */
    readonly directory: string,
    private readonly keeper: ChildProcess,
    private readonly removed: Promise<unknown>,
  ) {}

  static async start(): Promise<Sandbox> {
    const directory = mkdtempSync(join(tmpdir(), 'tribune-lab-'));
    chmodSync(directory, 0o755);
    // The keeper has a session of its own, so that it survives Ctrl-C and can clean up.
    const keeper = spawn('bash', [SCRIPT, 'keep', directory], { detached: true, stdio: ['pipe', 'pipe', 'inherit'] });
    const removed = once(keeper, 'exit');
    const hasStarted = await Promise.race([once(keeper.stdout, 'data').then(() => true), removed.then(() => false)]);
    if (!hasStarted) throw new Error('The sandbox did not start. It needs root, util-linux and iproute2.');
    return new Sandbox(directory, keeper, removed);
  }

  /** Returns the program and the arguments that run a command in the sandbox. */
  command(...argv: readonly string[]): [program: string, args: string[]] {
    return ['bash', [SCRIPT, 'enter', this.directory, ...argv]];
  }

  /** Runs a script with `words` as `$1` and so on, and stops at the first command that fails. Returns its output. */
  run(script: string, ...words: readonly string[]): Promise<string> {
    return run(...this.command('bash', '-e', '-o', 'pipefail', '-c', script, 'bash', ...words));
  }

  async dispose(): Promise<void> {
    this.keeper.stdin!.end();
    await this.removed;
  }
}
