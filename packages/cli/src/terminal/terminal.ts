import type { Readable } from 'node:stream';
import { withoutPrivateKeys } from '@tribune/platform/private-keys';
import { openPage } from '@tribune/platform/system';
import { StatusLine } from './status-line';

/** The process around a command: its streams, environment and signals. */
export interface Terminal {
  readonly stdin: Readable;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Writes one line to standard output. */
  print(line: string): void;
  /** Writes bytes or text to standard output as they are. */
  write(chunk: string | Uint8Array): void;
  /** Writes one line to standard error, without the private keys in it. */
  printError(line: string): void;
  /** Replaces the status line; '' removes it. It is undefined unless standard error is a terminal. */
  readonly showStatus?: ((text: string) => void) | undefined;
  /** Standard output is a terminal, and `NO_COLOR` is not set. */
  readonly hasColour?: boolean;
  /** Aborted by SIGINT or SIGTERM. The first call disables their default action. */
  interrupted(): AbortSignal;
  /**
   * The command goes on when nobody takes its output any more: its work is not the output. Otherwise it ends then, as in
   * `tribune kv get -recurse | head`.
   */
  outliveReaders(): void;
  /** Shows a web page in the browser, if there is one. */
  openPage(url: string): void;
}

/** The terminal of this process. */
export function processTerminal(): Terminal {
  let interrupt: AbortController | undefined;
  let endsWithReader = true;
  process.stdout.on('error', ({ code }: NodeJS.ErrnoException) => {
    if (endsWithReader) process.exit(code === 'EPIPE' ? 0 : 1);
  });
  process.stderr.on('error', () => undefined);
  const isCapable = process.env['TERM'] !== 'dumb';
  const status = isCapable && process.stderr.isTTY ? new StatusLine(process.stderr) : undefined;
  const writeTo = (stream: NodeJS.WriteStream, chunk: string | Uint8Array): void =>
    status && stream.isTTY ? status.above(() => stream.write(chunk)) : void stream.write(chunk);
  return {
    // Opened by the commands that read it.
    get stdin() {
      return process.stdin;
    },
    env: process.env,
    print: (line) => writeTo(process.stdout, `${line}\n`),
    write: (chunk) => writeTo(process.stdout, chunk),
    printError: (line) => writeTo(process.stderr, `${withoutPrivateKeys(line)}\n`),
    showStatus: status && ((text) => status.show(text)),
    hasColour: isCapable && process.stdout.isTTY && !process.env['NO_COLOR'],
    outliveReaders: () => void (endsWithReader = false),
    interrupted: () => (interrupt ??= followSignals()).signal,
    openPage,
  };
}

function followSignals(): AbortController {
  const controller = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => controller.abort());
  return controller;
}
