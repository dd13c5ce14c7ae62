import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { eventually, WAIT_MAX_MS } from '@tribune/testkit';

export const ROOT = resolve(__dirname, '../../..');
const binaryOf = (checkout: string): string => resolve(checkout, 'packages/cli/bin/tribune.cjs');
/** `TRIBUNE_BUILD`: another checkout to test. */
export const TRIBUNE = binaryOf(process.env.TRIBUNE_BUILD ?? ROOT);
/** `TRIBUNE_PREVIOUS`: a checkout of the previous release, for `test/upgrade`. */
export const PREVIOUS = binaryOf(process.env.TRIBUNE_PREVIOUS ?? ROOT);

export interface Ending {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** A process under test. The last 256 KiB of its output are kept for error messages. */
export class Child {
  private readonly process: ChildProcess;
  private printed = '';
  private wasSignalled = false;
  readonly exited: Promise<Ending>;
  /** Resolves when it has exited and its output has been read. */
  readonly ended: Promise<Ending>;

  constructor(
    readonly name: string,
    argv: readonly string[],
    environment: Record<string, string> = {},
    prefix: readonly string[] = [],
  ) {
    const [command, ...words] = [...prefix, process.execPath, ...argv];
    this.process = spawn(command!, words, {
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...withoutOptions(process.env), ...environment },
    });
    for (const stream of [this.process.stdout!, this.process.stderr!]) {
      stream.setEncoding('utf8').on('data', (text: string) => (this.printed = (this.printed + text).slice(-262_144)));
    }
    const event = (name: 'exit' | 'close'): Promise<Ending> =>
      new Promise((done) => this.process.once(name, (code, signal) => done({ code, signal })));
    this.exited = event('exit');
    this.ended = event('close');
  }

  get pid(): number {
    return this.process.pid!;
  }

  get output(): string {
    return this.printed;
  }

  /** Output can arrive later than a response that was sent after it. Fails at once if the process ends without it. */
  async prints(pattern: RegExp): Promise<void> {
    let hasEnded = false;
    void this.ended.then(() => (hasEnded = true));
    await eventually(`${this.name} prints ${pattern}`, async () => hasEnded || pattern.test(this.printed));
    if (!pattern.test(this.printed)) throw new Error(`${this.name} ended without ${pattern}:\n${this.printed}`);
  }

  get running(): boolean {
    return this.process.exitCode === null && this.process.signalCode === null;
  }

  /** It has ended although no test has sent it a signal. */
  get hasEndedItself(): boolean {
    return !this.running && !this.wasSignalled;
  }

  signal(signal: NodeJS.Signals): void {
    this.wasSignalled = true;
    this.process.kill(signal);
  }

  /** Sends a signal and waits for the exit; SIGKILL after a timeout. */
  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    if (!this.running) return;
    this.signal(signal);
    const timer = setTimeout(() => this.process.kill('SIGKILL'), WAIT_MAX_MS);
    await this.exited;
    clearTimeout(timer);
  }
}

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
