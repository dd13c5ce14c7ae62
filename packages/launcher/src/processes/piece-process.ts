import { fork, type ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { PieceName } from '@tribune/config';
import type { Clock, Readiness } from '@tribune/platform';
import { endChild, exitError, WITHOUT_DEBUGGER } from '../components/child-process';
import type { Component } from '../components/component';
import type { HeadCalls, PieceCalls } from '../channel/process-calls';
import { ProcessChannel, type ArgumentsOf, type Remote } from '../channel/process-channel';
import { forkWorker, type WorkerOptions } from './cluster-worker';

export interface PieceProcessOptions {
  readonly piece: PieceName;
  /** How many processes serve the same ports, and which of them this is. */
  readonly worker: { readonly count: number; readonly index: number };
  /** What the process can ask of this agent. */
  readonly calls: Omit<HeadCalls, 'started' | 'failed' | 'readiness'>;
  /** Gets its log. @default standard output, directly */
  readonly log?: NodeJS.WritableStream;
  /** Returns the descriptors of the open sockets that it gets at its start. @default none */
  readonly sockets?: () => readonly number[];
  /** Called before each start, and after each end. */
  readonly starting?: () => void;
  readonly ended?: () => void;
}

const BUNDLED = join(__dirname, 'piece.js');
/** Tests run the sources, and start what was compiled from them. */
const PROGRAM = existsSync(BUNDLED) ? BUNDLED : join(__dirname, '../../dist/agent/piece-main.js');
/** After SIGTERM; then SIGKILL. */
const STOP_TIMEOUT_MS = 2_800;

/** A program that runs one piece, as the agent that has started it sees it. */
export class PieceProcess implements Component {
  readonly name: string;
  readonly piece: PieceName;
  readonly worker: PieceProcessOptions['worker'];
  /** The descriptors that the sockets from this process have in the current one. */
  sockets: readonly number[] = [];
  private reported: Readiness = { ready: true };
  private child: ChildProcess | undefined;
  private channel: ProcessChannel<PieceCalls> | undefined;

  constructor(
    private readonly options: PieceProcessOptions,
    private readonly clock: Clock,
  ) {
    const { piece, worker } = options;
    this.name = worker.count === 1 ? piece : `${piece} ${worker.index + 1}`;
    this.piece = piece;
    this.worker = worker;
  }

  get pid(): number | undefined {
    return this.child?.pid;
  }

  /** Undefined while it does not run. */
  get calls(): Remote<PieceCalls> | undefined {
    return this.channel?.theirs;
  }

  /** A call without an answer; nothing happens while the process does not run. */
  tell<K extends keyof PieceCalls>(name: K, ...args: ArgumentsOf<PieceCalls[K]>): void {
    this.channel?.tell(name, ...args);
  }

  /** The same for a call that may be left out while the process is slow. */
  offer<K extends keyof PieceCalls>(name: K, ...args: ArgumentsOf<PieceCalls[K]>): void {
    this.channel?.offer(name, ...args);
  }

  async start(failed: (reason: Error) => void): Promise<void> {
    this.options.starting?.();
    const child = this.spawn();
    this.child = child;
    let hasStarted = false;
    let reason: Error | undefined;
    const started = new Promise<undefined>((resolve) => {
      const calls = {
        ...this.options.calls,
        started: () => resolve(undefined),
        readiness: (readiness: Readiness) => void (this.reported = readiness),
        failed: (why: string) => void (reason = new Error(withoutName(why, this.piece))),
      } satisfies HeadCalls;
      const channel = new ProcessChannel<PieceCalls>((message, done) => child.send?.(message, done), calls);
      child.on('message', (message: object) => void channel.take(message));
      this.channel = channel;
    });
    const { channel } = this;
    const exited = new Promise<Error>((resolve) => {
      // An error after a successful spawn means that the pipe is broken. The process cannot work without it, and its exit has the cause.
      child.once('error', (error) => (child.pid === undefined ? resolve(error) : child.kill('SIGKILL')));
      child.once('exit', (code, signal) => resolve(reason ?? exitError(this.name, code, signal)));
    });
    void exited.then((why) => {
      channel!.close();
      this.options.ended?.();
      const isOurs = this.child === child;
      if (isOurs) this.child = this.channel = undefined;
      if (isOurs && hasStarted) failed(why);
    });
    const failure = await Promise.race([started, exited]);
    if (failure) throw failure;
    hasStarted = true;
  }

  async stop(): Promise<void> {
    const { child } = this;
    this.child = this.channel = undefined;
    await endChild(child, this.clock, STOP_TIMEOUT_MS);
  }

  readiness(): Readiness {
    return this.child ? this.reported : { ready: false, reason: `${this.name} is not running` };
  }

  private spawn(): ChildProcess {
    const { piece, worker, log } = this.options;
    const stdio: WorkerOptions['stdio'] = ['ignore', log ? 'pipe' : 'inherit', 'inherit', 'ipc'];
    this.sockets = (this.options.sockets?.() ?? []).map((fd) => stdio.push(fd) - 1);
    // Plain JSON would lose what is infinite or undefined in the configuration.
    const options = { serialization: 'advanced' as const, stdio, execArgv: nodeOptions(), env: process.env };
    // `detached`: Ctrl-C in a terminal then signals the agent only, which stops the pieces in order.
    const child =
      worker.count > 1 ? forkWorker(PROGRAM, [piece], options) : fork(PROGRAM, [piece], { ...options, detached: true });
    if (log && child.stdout) createInterface(child.stdout).on('line', (line) => void log.write(`${line}\n`));
    return child;
  }
}

/** Limits of memory, and what helps to read stack traces. */
const INHERITED = /^--(max-old-space-size|max-semi-space-size|enable-source-maps)/;

const nodeOptions = (): string[] => [...process.execArgv.filter((option) => INHERITED.test(option)), WITHOUT_DEBUGGER];

/** Both processes name the component. */
const withoutName = (reason: string, name: string): string =>
  reason.startsWith(`${name}: `) ? reason.slice(name.length + 2) : reason;
