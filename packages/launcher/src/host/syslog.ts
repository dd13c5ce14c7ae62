import { UnixDatagram } from './unix-datagram';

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

/** The log lines of the agent as messages for the system's log. */
export class Syslog {
  private readonly socket: UnixDatagram;
  private readonly facility: number;

  /** @param facility `local0` */
  constructor(facility: string, path = SOCKET) {
    this.facility = FACILITIES[facility]!;
    this.socket = new UnixDatagram(path);
  }

  /** A line that cannot be sent is dropped: standard output has it, too. */
  write(lines: string): void {
    for (const line of lines.split('\n').filter(Boolean)) {
      try {
        this.socket.send(syslogMessage(line, this.facility));
      } catch {
        return;
      }
    }
  }
}

/** `2026-12-23T12:00:00.000Z [INFO]  agent: started` without its time, which syslog adds. */
export function syslogMessage(line: string, facility: number): Buffer {
  const [, level = '', text = line] = /^[^[]*\[(\w+)\] *(.*)$/s.exec(line) ?? [];
  const priority = facility * 8 + (SEVERITIES[level] ?? NOTICE);
  return Buffer.from(`<${priority}>consul[${process.pid}]: ${text}`);
}
