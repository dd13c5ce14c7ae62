import { spawn, type ChildProcess, type IOType } from 'node:child_process';
import { closeSync } from 'node:fs';
import { Socket } from 'node:net';
import { PassThrough, type Readable, type Writable } from 'node:stream';
import { IS_WINDOWS } from '../system/system';
import { spawnInJob } from '../system/windows/job';
import { libc } from './libc';

export interface ChildOptions {
  readonly env?: NodeJS.ProcessEnv;
  /** The text of its standard input, or the input of this process. @default none */
  readonly input?: { readonly text: string } | 'inherit';
  /** It writes to the standard output and error of this process. @default it writes to `output` */
  readonly inheritsOutput?: boolean;
  /** It leads a process group of its own, and `kill` reaches its children, too. On Windows it always does. @default false */
  readonly hasGroup?: boolean;
}

/** `failure` has the words of Go's `exec` package. */
export type ChildEnd =
  | { readonly kind: 'exited'; readonly code: number | null; readonly signal: NodeJS.Signals | null }
  | { readonly kind: 'notStarted'; readonly failure: string };

export interface StartedChild {
  readonly pid: number | undefined;
  /** Standard output and error together. It ends when all who inherited them have ended, and must be read or destroyed. */
  readonly output: Readable;
  /** Resolves when the child itself has ended. It never rejects. */
  readonly ended: Promise<ChildEnd>;
  kill(signal: NodeJS.Signals): void;
}

/**
 * Starts a user's program as Go does. Its streams are real pipes, which it can open again as `/dev/stdin` or `/dev/stdout`; Node's own
 * are sockets. Every failure to start, also for lack of file descriptors, is told by `ended`.
 */
export function startChild([program = '', ...args]: readonly string[], options: ChildOptions = {}): StartedChild {
  const { env, input, inheritsOutput = false, hasGroup = false } = options;
  const pipes = {
    input: typeof input === 'object' ? openPipe() : undefined,
    output: inheritsOutput ? undefined : openPipe(),
  };
  const stdin: IOType | number = typeof input === 'object' ? (pipes.input?.read ?? 'pipe') : (input ?? 'ignore');
  const stdout: IOType | number = inheritsOutput ? 'inherit' : (pipes.output?.write ?? 'pipe');
  let child: ChildProcess | undefined;
  const ended = new Promise<ChildEnd>((resolve, reject) => {
    child = (IS_WINDOWS ? spawnInJob : spawn)(program, args, {
      env,
      detached: hasGroup,
      windowsHide: !inheritsOutput,
      stdio: [stdin, stdout, stdout],
    });
    child.on('error', reject).once('exit', (code, signal) => resolve({ kind: 'exited', code, signal }));
  }).catch((error: NodeJS.ErrnoException): ChildEnd => ({ kind: 'notStarted', failure: failureOf(program, error) }));
  for (const theirs of [pipes.input?.read, pipes.output?.write]) if (theirs !== undefined) closeSync(theirs);
  if (typeof input === 'object')
    feed(pipes.input ? new Socket({ fd: pipes.input.write, readable: false }) : child?.stdin, input.text, ended);
  const output = pipes.output ? new Socket({ fd: pipes.output.read, writable: false }) : joined(child);
  output.on('error', () => undefined);
  return { pid: child?.pid, output, ended, kill: (signal) => kill(child, signal, hasGroup) };
}

const O_CLOEXEC = 0o2000000;

/** Undefined where the C library cannot be called, or has no descriptors. Node's sockets stand in then. */
function openPipe(): { readonly read: number; readonly write: number } | undefined {
  const ends = new Int32Array(2);
  const result = libc()?.func('int pipe2(void *, int)')(ends, O_CLOEXEC);
  return result === 0 ? { read: ends[0]!, write: ends[1]! } : undefined;
}

function feed(stdin: Writable | null | undefined, text: string, ended: Promise<ChildEnd>): void {
  // A child may end without reading its input.
  stdin?.on('error', () => undefined).end(text, () => stdin.destroy());
  void ended.then(() => stdin?.destroy());
}

function joined(child: ChildProcess | undefined): Readable {
  const all = new PassThrough();
  const open = new Set([child?.stdout, child?.stderr].filter((stream) => stream !== null && stream !== undefined));
  for (const stream of open) {
    stream.on('error', () => undefined).once('close', () => open.delete(stream) && open.size === 0 && all.end());
    stream.pipe(all, { end: false });
  }
  all.once('close', () => open.forEach((stream) => stream.destroy()));
  return open.size === 0 ? all.end() : all;
}

function kill(child: ChildProcess | undefined, signal: NodeJS.Signals, hasGroup: boolean): void {
  if (child?.pid === undefined) return;
  if (!hasGroup || IS_WINDOWS) return void child.kill(signal);
  try {
    process.kill(-child.pid, signal);
  } catch {
    // The group has already ended.
  }
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or directory',
  EACCES: 'permission denied',
  EMFILE: 'too many open files',
  ENFILE: 'too many open files in system',
  EAGAIN: 'resource temporarily unavailable',
  ENOMEM: 'cannot allocate memory',
  E2BIG: 'argument list too long',
};

function failureOf(program: string, { code = '', message }: NodeJS.ErrnoException): string {
  if (code === 'ENOENT' && !program.includes('/'))
    return `exec: ${JSON.stringify(program)}: executable file not found in $PATH`;
  return `fork/exec ${program}: ${REASONS[code] ?? message}`;
}
