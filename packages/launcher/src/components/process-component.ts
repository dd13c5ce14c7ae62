import { spawn, type ChildProcess } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import type { ListenAddress } from '@tribune/config';
import { sleep, type Clock, type Readiness } from '@tribune/platform';
import { askToReload } from '@tribune/platform/system';
import { endChild, exitError, processError, WITHOUT_DEBUGGER } from './child-process';
import type { Component } from './component';

export interface ProcessComponentOptions {
  readonly name: string;
  /** The script that Node runs, and its arguments. */
  readonly main: string;
  readonly args: () => readonly string[];
  /** The component is ready when this address accepts connections. @default as soon as the process runs */
  readonly listensAt?: () => ListenAddress;
  /** @default that of this process */
  readonly folder?: string;
  /** For each start. @default that of this process */
  readonly env?: () => NodeJS.ProcessEnv;
}

const BUNDLED = join(__dirname, 'end-with-parent.cjs');
const END_WITH_PARENT = existsSync(BUNDLED) ? BUNDLED : join(__dirname, '../../bin/end-with-parent.cjs');
const POLL_MS = 10;
/** After this time without a listener the start has failed. */
const START_TIMEOUT_MS = 30_000;
/** After SIGTERM; then SIGKILL. */
const STOP_TIMEOUT_MS = 2_500;

/** A component in a process of its own, started from its own `main`. Its log goes to the agent's standard output. */
export class ProcessComponent implements Component {
  readonly name: string;
  private child: ChildProcess | undefined;

  constructor(
    private readonly options: ProcessComponentOptions,
    private readonly clock: Clock,
  ) {
    this.name = options.name;
  }

  get pid(): number | undefined {
    return this.child?.pid;
  }

  async start(failed: (reason: Error) => void): Promise<void> {
    const { main, args, env, folder } = this.options;
    const listensAt = this.options.listensAt?.();
    // Left by an earlier process; gRPC cannot bind to an existing socket file.
    if (listensAt && 'path' in listensAt) rmSync(listensAt.path, { force: true });
    // `detached`: Ctrl-C in a terminal then signals the agent only, which stops the components in order.
    const child = spawn(process.execPath, [WITHOUT_DEBUGGER, '--require', END_WITH_PARENT, main, ...args()], {
      cwd: folder,
      stdio: ['pipe', 'inherit', 'inherit'],
      detached: true,
      ...(env ? { env: env() } : {}),
    });
    this.child = child;
    // Nothing is written to the pipe. It closes when the agent ends (`end-with-parent.cjs`). It is missing if the start has failed.
    child.stdin?.on('error', () => undefined);
    let hasStarted = false;
    const exited = new Promise<Error>((resolve) => {
      child.once('error', resolve);
      child.once('exit', (code, signal) => resolve(exitError(this.name, code, signal)));
    });
    void exited.then((reason) => {
      const isOurs = this.child === child;
      if (isOurs) this.child = undefined;
      if (isOurs && hasStarted) failed(reason);
    });
    if (child.pid === undefined) {
      // Node's message names the program even when the directory is the cause.
      const { message } = await exited;
      throw processError(this.name, `cannot start${folder ? ` in ${folder}` : ''}: ${message}`);
    }
    const failure = await Promise.race([listensAt && this.untilListening(child, listensAt), exited]);
    if (failure) throw failure;
    hasStarted = true;
  }

  async stop(): Promise<void> {
    const child = this.child;
    this.child = undefined;
    await endChild(child, this.clock, STOP_TIMEOUT_MS);
  }

  /** Ends the process, so that the supervisor restarts it with the current arguments. */
  end(): void {
    this.child?.kill('SIGTERM');
  }

  /** Has the process read its certificates again. Without TLS the signal would end it. */
  reloadCertificates(): void {
    if (this.child) askToReload(this.child);
  }

  readiness(): Readiness {
    return this.child ? { ready: true } : { ready: false, reason: `${this.name} is not running` };
  }

  private async untilListening(child: ChildProcess, address: ListenAddress): Promise<Error | undefined> {
    const deadlineMs = this.clock.monotonicMs() + START_TIMEOUT_MS;
    while (this.child === child) {
      if (await accepts(address)) return undefined;
      if (this.clock.monotonicMs() > deadlineMs)
        return processError(this.name, `does not listen after ${START_TIMEOUT_MS} ms`);
      await sleep(this.clock, POLL_MS);
    }
    return processError(this.name, 'was stopped before it listened');
  }
}

function accepts(address: ListenAddress): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = 'path' in address ? connect(address.path) : connect(address.port, address.host);
    const settle = (isListening: boolean): void => {
      socket.destroy();
      resolve(isListening);
    };
    socket.once('connect', () => settle(true));
    socket.once('error', () => settle(false));
  });
}
