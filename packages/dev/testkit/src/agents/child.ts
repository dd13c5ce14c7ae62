import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { eventually, WAIT_MAX_MS } from '../eventually';

export const ROOT = resolve(__dirname, '../../../../..');
export const binaryOf = (checkout: string): string => resolve(checkout, 'packages/cli/bin/tribune.cjs');
/** `TRIBUNE_BUILD`: another checkout to test. */
export const TRIBUNE = binaryOf(process.env.TRIBUNE_BUILD ?? ROOT);
/** The same program, except that a server runs its components as five processes. */
export const TRIBUNE_APART = resolve(ROOT, 'packages/dev/testkit/bin/apart.cjs');

export interface Ending {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

export interface ChildOptions {
  /** The program that gets the arguments. The default is Node. */
  readonly executable?: string;
  /** The output is appended to this file, which costs a benchmark's own process no CPU time. */
  readonly logFile?: string;
  /** The process gets its own session and process group. */
  readonly isDetached?: boolean;
  /** The process gets an IPC channel for {@link Child.ask}. */
  readonly hasChannel?: boolean;
}

/** A process under test. The last 256 KiB of its output are kept for error messages. */
export class Child {
  private readonly process: ChildProcess;
  private printed = '';
  /** The part of the output that went to standard error. */
  errors = '';
  private wasSignalled = false;
  readonly exited: Promise<Ending>;
  /** Resolves when it has exited and its output has been read. */
  readonly ended: Promise<Ending>;

  constructor(
    readonly name: string,
    argv: readonly string[],
    environment: Record<string, string> = {},
    prefix: readonly string[] = [],
    private readonly options: ChildOptions = {},
  ) {
    const { executable = process.execPath, logFile, isDetached, hasChannel } = options;
    const [command, ...words] = [...prefix, executable, ...argv];
    const output = logFile === undefined ? 'pipe' : openSync(logFile, 'a');
    this.process = spawn(command!, words, {
      stdio: ['ignore', output, output, ...(hasChannel ? (['ipc'] as const) : [])],
      env: { ...withoutOptions(process.env), ...environment },
      detached: isDetached,
    });
    if (output !== 'pipe') closeSync(output);
    for (const stream of [this.process.stdout, this.process.stderr])
      stream?.setEncoding('utf8').on('data', (text: string) => (this.printed = lastOf(this.printed + text)));
    this.process.stderr?.on('data', (text: string) => (this.errors = lastOf(this.errors + text)));
    const event = (name: 'exit' | 'close'): Promise<Ending> =>
      new Promise((done) => this.process.once(name, (code, signal) => done({ code, signal })));
    this.exited = event('exit');
    this.ended = event('close');
  }

  get pid(): number {
    return this.process.pid!;
  }

  get output(): string {
    const { logFile } = this.options;
    return logFile === undefined ? this.printed : lastOf(readFileSync(logFile, 'utf8'));
  }

  /** Output can arrive later than a response that was sent after it. Fails at once if the process ends without it. */
  async prints(pattern: RegExp): Promise<void> {
    let hasEnded = false;
    void this.ended.then(() => (hasEnded = true));
    await eventually(`${this.name} prints ${pattern}`, async () => hasEnded || pattern.test(this.output));
    if (!pattern.test(this.output)) throw new Error(`${this.name} ended without ${pattern}:\n${this.output}`);
  }

  get running(): boolean {
    return this.process.exitCode === null && this.process.signalCode === null;
  }

  /** It has ended although no test has sent it a signal. */
  get hasEndedItself(): boolean {
    return !this.running && !this.wasSignalled;
  }

  /** Sends a message over the IPC channel, and returns the next one that arrives. */
  async ask<T>(message: string): Promise<T> {
    this.process.send(message);
    const [answer] = (await once(this.process, 'message')) as [T];
    return answer;
  }

  signal(signal: NodeJS.Signals): void {
    this.wasSignalled = true;
    this.process.kill(signal);
  }

  /** Sends a signal and waits for the exit; SIGKILL after a timeout. */
  async stop(signal: NodeJS.Signals = 'SIGTERM', killAfterMs = WAIT_MAX_MS): Promise<void> {
    if (!this.running) return;
    this.signal(signal);
    const timer = setTimeout(() => this.process.kill('SIGKILL'), killAfterMs);
    await this.exited;
    clearTimeout(timer);
  }
}

const lastOf = (output: string): string => output.slice(-262_144);

/** TRIBUNE_ variables of the tests would be unknown options of a service. */
const withoutOptions = (environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
  Object.fromEntries(
    Object.entries(environment).filter(([name]) => !name.startsWith('TRIBUNE_') || name === 'TRIBUNE_CLOUD_METADATA'),
  );

/** Resident memory of a process in MiB, from /proc or `ps`. */
export function residentMiB(pid: number): number {
  const status = `/proc/${pid}/status`;
  const kib = existsSync(status)
    ? /^VmRSS:\s+(\d+) kB$/m.exec(readFileSync(status, 'utf8'))?.[1]
    : execFileSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' });
  return Number(kib) / 1024;
}
