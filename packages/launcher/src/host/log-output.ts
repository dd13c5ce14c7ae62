import { appendFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { Writable } from 'node:stream';
import type { AgentConfig } from '@tribune/config';
import { createLogger, makeFolder, RotatingFile, type LogSource } from '@tribune/platform';
import { Syslog } from './syslog';

const FILE_MODE = 0o640;

/** Modules are called `agent.…`, as in Consul. */
export function openLog(log: AgentConfig['log'], stdout: NodeJS.WritableStream): LogSource {
  return logTo(log, logDestination(log, stdout));
}

export const logTo = ({ level, json }: AgentConfig['log'], destination: NodeJS.WritableStream): LogSource =>
  createLogger({ level, format: json ? 'json' : 'text', module: 'agent', destination });

/** Standard output and, if configured, `log_file` and syslog. */
export function logDestination(log: AgentConfig['log'], stdout: NodeJS.WritableStream): NodeJS.WritableStream {
  const failed = (message: string) => (error: Error) => logTo(log, stdout).error(message, { reason: error.message });
  const copies: LogCopy[] = [
    ...(log.file === '' ? [] : [logFile(log, failed('log_file cannot be written'))]),
    ...(log.syslogFacility === undefined ? [] : [new Syslog(log.syslogFacility, failed('syslog cannot be written'))]),
  ];
  return copies.length === 0 ? stdout : new Tee(stdout, copies);
}

interface LogCopy {
  write(text: string): void;
}

class Tee extends Writable {
  constructor(
    private readonly first: NodeJS.WritableStream,
    private readonly copies: readonly LogCopy[],
  ) {
    super({ decodeStrings: false });
  }

  override _write(chunk: string, _: BufferEncoding, done: () => void): void {
    this.first.write(chunk);
    for (const copy of this.copies) copy.write(chunk);
    done();
  }
}

export const logFilePath = ({ file }: AgentConfig['log']): string =>
  file.endsWith('/') || file.endsWith(sep) ? join(file, 'consul.log') : file;

/** `log_file`. A full disk must not end the agent: standard output still gets the log. */
const logFile = (log: AgentConfig['log'], failed: (error: Error) => void): LogCopy =>
  new RotatingFile({ ...log, path: logFilePath(log), mode: FILE_MODE }, failed);

/** Returns a logger for a process that is about to end. It writes only to `log_file`, and ignores that this fails. */
export function logToFileAtOnce(log: AgentConfig['log']): LogSource {
  const path = logFilePath(log);
  const write = (line: Buffer, _: BufferEncoding, done: () => void): void => {
    try {
      makeFolder(dirname(path));
      appendFileSync(path, line, { mode: FILE_MODE });
    } catch {
      // The file itself can be the reason why the process ends.
    }
    done();
  };
  return logTo(log, new Writable({ write }));
}
