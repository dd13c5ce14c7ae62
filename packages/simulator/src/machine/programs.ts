import { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import { systemError } from './errors';
import type { SimProcess } from './process';

/** An installed program returns its exit code, or nothing if it hangs. */
export type Program = () => number | undefined;

const RUN_MS = 5;

/** The children of one simulated process, which run the programs of its machine. */
export class Children {
  private readonly running = new Map<number, (code: number | null, signal: string | null) => void>();
  private lastPid = 1_000;

  constructor(private readonly owner: SimProcess) {}

  readonly spawn = (name: string): EventEmitter => {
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
}
