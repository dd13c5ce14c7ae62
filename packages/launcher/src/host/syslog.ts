import { connect, type Socket } from 'node:net';
import { libc, UnixDatagram } from '@tribune/platform';

const SOCKET = '/dev/log';

/** Numbers of RFC 3164. */
const FACILITIES: Readonly<Record<string, number>> = Object.fromEntries([
  ...['kern', 'user', 'mail', 'daemon', 'auth', 'syslog', 'lpr', 'news', 'uucp', 'cron', 'authpriv', 'ftp'].map(
    (name, number) => [name, number] as const,
  ),
  ...Array.from({ length: 8 }, (_, number) => [`local${number}`, 16 + number] as const),
]);

/** As Consul maps them: `INFO` is a notice. */
const SEVERITIES: Readonly<Record<string, number>> = { TRACE: 7, DEBUG: 6, INFO: 5, WARN: 4, ERROR: 3 };
const NOTICE = 5;

/** Lines that a daemon with a stream socket has not taken yet; further ones are dropped. */
const WAITING_BYTES_MAX = 1 << 20;

/** The log lines of the agent as messages for the system's log, whose socket takes datagrams or a stream. */
export class Syslog {
  private readonly datagrams: UnixDatagram;
  private readonly facility: number;
  private stream: Socket | undefined;
  private isFailing = false;

  /**
   * @param facility `local0`
   * @param onError is called once for each outage
   */
  constructor(
    facility: string,
    private readonly onError: (error: Error) => void,
    private readonly path = SOCKET,
  ) {
    if (!libc()) throw new Error('enable_syslog needs Linux and the optional package koffi');
    this.facility = FACILITIES[facility]!;
    this.datagrams = new UnixDatagram(path);
  }

  /** A line that cannot be sent is dropped: standard output has it, too. */
  write(lines: string): void {
    for (const line of lines.split('\n').filter(Boolean)) this.send(syslogMessage(line, this.facility));
  }

  private send(message: Buffer): void {
    if (this.stream) return this.sendTo(this.stream, message);
    try {
      this.datagrams.send(message);
      this.isFailing = false;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EPROTOTYPE') this.sendTo(this.openStream(), message);
      // A daemon that is behind has not failed.
      else if (code !== 'EAGAIN') this.failed(error as Error);
    }
  }

  private sendTo(stream: Socket, message: Buffer): void {
    if (stream.writableLength <= WAITING_BYTES_MAX) stream.write(Buffer.concat([message, Buffer.from('\n')]));
  }

  private openStream(): Socket {
    this.stream = connect(this.path, () => (this.isFailing = false));
    this.stream.on('error', (error) => this.failed(error)).once('close', () => (this.stream = undefined));
    return this.stream.unref().resume();
  }

  private failed(error: Error): void {
    if (!this.isFailing) this.onError(error);
    this.isFailing = true;
  }
}

/** `2026-12-23T12:00:00.000Z [INFO]  agent: started` without its time, which syslog adds. A line of JSON stays whole. */
export function syslogMessage(line: string, facility: number): Buffer {
  const form = line.startsWith('{') ? /"@level":"(\w+)"/ : /^[^[]*\[(\w+)\] *(.*)$/s;
  const [, level = '', text = line] = form.exec(line) ?? [];
  const priority = facility * 8 + (SEVERITIES[level.toUpperCase()] ?? NOTICE);
  return Buffer.from(`<${priority}>consul[${process.pid}]: ${text}`);
}
