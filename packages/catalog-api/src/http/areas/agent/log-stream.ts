import { LOG_LEVELS, type LogLevel, type LogRecord, type LogSource } from '@tribune/platform';

/** Lines buffered for a slow reader, as in Consul. Further lines are dropped and counted. */
const LINES_MAX = 512;
/** A line can quote a request. */
const BYTES_MAX = 1 << 20;

const LEVELS: Readonly<Record<string, LogLevel>> = {
  ...Object.fromEntries(LOG_LEVELS.map((level) => [level, level])),
  err: 'error',
};

/** The level behind `?loglevel=`, in any case; '' is info. Undefined when there is no such level. */
export const logLevelOf = (text: string): LogLevel | undefined =>
  text === '' ? 'info' : Object.hasOwn(LEVELS, text.toLowerCase()) ? LEVELS[text.toLowerCase()] : undefined;

/** Streams log lines until `signal` aborts. */
export async function* logLines(
  source: LogSource,
  level: LogLevel,
  format: (record: LogRecord) => string,
  signal: AbortSignal,
): AsyncGenerator<string> {
  const lines: string[] = [];
  let bytes = 0;
  let dropped = 0;
  let wake = (): void => undefined;
  const unfollow = source.follow(level, (record) => {
    const line = lines.length < LINES_MAX && bytes < BYTES_MAX ? format(record) : undefined;
    if (line === undefined) dropped++;
    else lines.push(line);
    bytes += line?.length ?? 0;
    wake();
  });
  const end = (): void => wake();
  signal.addEventListener('abort', end);
  try {
    while (!signal.aborted) {
      if (lines.length === 0) await new Promise<void>((resolve) => (wake = resolve));
      bytes = 0;
      yield* lines.splice(0);
      if (dropped > 0) yield `[WARN]  monitor: dropped ${dropped} lines: the reader is too slow\n`;
      dropped = 0;
    }
  } finally {
    signal.removeEventListener('abort', end);
    unfollow();
  }
}
