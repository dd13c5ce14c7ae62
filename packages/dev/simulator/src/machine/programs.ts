import { EventEmitter } from 'node:events';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { systemError } from './errors';
import type { Launch, SimProcess } from './process';

/** An installed program returns its exit code, or nothing if it hangs. */
export type Program = () => number | undefined;

type Programs = Record<'runProgram' | 'runCommandLine', () => Promise<number>>;

export const NODE = '/usr/bin/node';
const RUN_MS = 5;

/** The children of one simulated process, which run the programs of its machine. */
export class Children {
  private readonly running = new Map<number, (code: number | null, signal: string | null) => void>();
  private lastPid = 1_000;

  constructor(private readonly owner: SimProcess) {}

  readonly spawn = (name: string, args: readonly string[] = [], { env }: Pick<Launch, 'env'> = {}): EventEmitter => {
    if (name === NODE) return this.runTribune(args, env);
    const child = Object.assign(new EventEmitter(), { pid: ++this.lastPid, stdout: new PassThrough() });
    const exit = (code: number | null, signal: string | null): void => {
      if (!this.running.delete(child.pid)) return;
      child.stdout.end();
      child.emit('exit', code, signal);
    };
    this.running.set(child.pid, exit);
    this.owner.after(RUN_MS, () => {
      const program = this.owner.machine.programs.get(name);
      if (!program) child.emit('error', systemError('ENOENT', 'spawn', name));
      const code = program ? program() : null;
      if (code !== undefined) exit(code, null);
    });
    return child;
  };

  /** A negative ID names a process group, which has only the child itself here. */
  readonly kill = (pid: number, signal: string): void =>
    void this.owner.after(0, () => this.running.get(Math.abs(pid))?.(null, signal));

  /** Runs a server's snapshot agent. In the previous release, that is a command of the parent's build. */
  private runTribune(words: readonly string[], env: Launch['env']): EventEmitter {
    const { owner } = this;
    const args = words.slice(1 + words.findIndex((word) => word.endsWith('/tribune.js')));
    const started = owner.machine.spawn({ ...owner.launch, args, env });
    const kill = (signal: NodeJS.Signals = 'SIGTERM'): void => started.signal(signal);
    const child = Object.assign(new EventEmitter(), { pid: ++this.lastPid, exitCode: null, signalCode: null, kill });
    let exitCode = 1;
    const run = async (): Promise<void> => {
      const load = (path: string) => started.require<Programs>(join(owner.launch.checkout, 'packages', path));
      exitCode = await (args.at(-1)?.endsWith('/beside-server/main.js')
        ? load('lib/snapshots/dist/beside-server/program.js').runProgram()
        : load('cli/dist/main.js').runCommandLine());
      started.kill();
    };
    owner.adopt(started);
    started.atExit(() => {
      if (started.uncaught) owner.fail(started.uncaught.error);
      owner.after(0, () => Object.assign<EventEmitter, object>(child, { exitCode }).emit('exit', exitCode, null));
    });
    started.after(RUN_MS, () => void run());
    return child;
  }
}
