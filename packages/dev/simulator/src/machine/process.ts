import { AsyncLocalStorage } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import { resolve as resolvePath } from 'node:path';
import type { SizeChooser, Timer } from '@tribune/platform';
import { Collections } from './collections';
import type { Machine } from './machine';
import { ModuleRegistry, type NodeApi } from './module-registry';
import { nodeApiOf } from './node-api';
import { hasProcessState, sharedCode } from './shared-code';
import type { Actor, Timeline } from './timeline';

const LINES_MAX = 200;

export const OWN_CHECKOUT = resolvePath(__dirname, '../../../../..');

/** What a process is started with. */
export interface Launch {
  /** Its build does not know these configuration keys yet. */
  readonly unknownKeys?: readonly string[];
  /** The built checkout that has its code. */
  readonly checkout: string;
  readonly args?: readonly string[];
  /** These variables are added to those of its machine. */
  readonly env?: NodeJS.ProcessEnv | undefined;
  readonly chooseSize?: SizeChooser;
  /** Processes with the same key share their code. They need the same sizes, and must run only within their own events. */
  readonly program?: object;
}

/** Node's HTTP/2 can call a process back after its event has ended, so the timeline's actor would not be exact. */
const RUNNING = new AsyncLocalStorage<SimProcess>();
const programs = new WeakMap<object, ModuleRegistry>();

/** A process of Node on a simulated machine. Its modules see only that machine. */
export class SimProcess implements Actor {
  readonly timeline: Timeline;
  readonly api: NodeApi;
  readonly signals = new EventEmitter();
  readonly collections = new Collections();
  /** The error that nothing caught, and that therefore ended the process. */
  uncaught: { readonly error: unknown } | undefined;
  /** The last lines that it has printed. */
  lastLines: readonly string[] = [];
  isAlive = true;
  timerCount = 0;
  /** Its open TCP sockets. */
  readonly sockets = new Set<{ readonly remoteAddress: string | undefined }>();
  /** The events that became due during a pause. */
  private held: (() => void)[] | undefined;
  private isPaused = false;
  private readonly cleanups = new Set<() => void>();
  private readonly children = new Set<SimProcess>();
  private readonly modules: ModuleRegistry;

  constructor(
    readonly machine: Machine,
    readonly launch: Launch = { checkout: OWN_CHECKOUT },
  ) {
    this.timeline = machine.timeline;
    this.api = nodeApiOf(this);
    const shared = launch.program && codeOf(launch.program, this.api);
    this.modules = new ModuleRegistry(this.api, (path) => (hasProcessState(path) ? undefined : shared?.load(path)));
  }

  /** @param name the absolute path of a module, or the name of one of Node's */
  require<T>(name: string): T {
    return this.modules.load(name) as T;
  }

  /** Runs code of this process later, unless it has ended by then. */
  after(delayMs: number, run: () => void): Timer {
    return this.timeline.after(delayMs, () => this.enter(run));
  }

  /** Runs code of this process now, or after its pause. */
  enter(run: () => void): void {
    if (!this.isAlive) return;
    if (this.held) return void this.held.push(run);
    this.act(run);
  }

  /** The result of `work`, which the machine does after a delay. */
  later<T>(delayMs: number, work: () => T): Promise<T> {
    return new Promise((resolve, reject) =>
      this.after(delayMs, () => {
        try {
          resolve(work());
        } catch (error) {
          reject(error);
        }
      }),
    );
  }

  /** Returns what cancels the cleanup. */
  atExit(cleanup: () => void): () => void {
    if (this.isAlive) this.cleanups.add(cleanup);
    return () => void this.cleanups.delete(cleanup);
  }

  print(line: string): void {
    if (!this.isAlive) return;
    this.lastLines = [...this.lastLines.slice(1 - LINES_MAX), line];
    this.timeline.log(this.machine.name, line);
  }

  signal(name: NodeJS.Signals): void {
    this.after(0, () => this.signals.emit(name) || this.kill());
  }

  /** From now on, the child is paused, resumed and killed with this process. */
  adopt(child: SimProcess): void {
    this.children.add(child);
    child.atExit(() => this.children.delete(child));
  }

  pause(): void {
    for (const child of this.children) child.pause();
    this.isPaused = true;
    this.held ??= [];
  }

  resume(): void {
    for (const child of this.children) child.resume();
    this.isPaused = false;
    this.timeline.after(0, () => this.catchUp());
  }

  kill(): void {
    if (!this.isAlive) return;
    this.isAlive = false;
    for (const child of this.children) child.kill();
    this.held = undefined;
    // Closing its sockets runs its listeners once more. They can reach nothing, and their errors mean nothing.
    this.timeline.after(0, () => this.act(() => this.cleanups.forEach((cleanup) => cleanup())));
  }

  fail(error: unknown): void {
    if (!this.isAlive) return;
    this.uncaught = { error };
    this.kill();
  }

  private catchUp(): void {
    if (this.isPaused) return;
    const next = this.held?.shift();
    if (!next) return void (this.held = undefined);
    this.timeline.after(0, () => this.catchUp());
    this.act(next);
  }

  private act(run: () => void): void {
    this.timeline.actor = this;
    RUNNING.run(this, run);
  }
}

function codeOf(program: object, api: NodeApi): ModuleRegistry {
  const running = (): SimProcess => {
    const actor = RUNNING.getStore();
    if (actor?.launch.program !== program) throw new Error('shared code runs outside of the events of its processes');
    return actor;
  };
  if (!programs.has(program)) programs.set(program, sharedCode(api, running));
  return programs.get(program)!;
}
