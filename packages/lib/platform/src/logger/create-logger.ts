import { systemClock } from '../clock/clock';
import { LOG_LEVELS, type LogFields, type LogLevel, type LogRecord, type LogSource } from './logger';
import { jsonLine, textLine } from './log-line';

export interface LoggerOptions {
  readonly level: LogLevel;
  readonly format: 'text' | 'json';
  /** The name before those of the child loggers. */
  readonly module?: string;
  readonly destination?: NodeJS.WritableStream;
}

type Follower = { readonly rank: number; readonly listener: (record: LogRecord) => void };

/** The production logger. Followers, such as the monitor endpoint, get the same records as the output. */
export function createLogger(options: LoggerOptions): LogSource {
  const state = { rank: rankOf(options.level), followers: new Set<Follower>() };
  const out = options.destination ?? process.stdout;
  const format = options.format === 'json' ? jsonLine : textLine;

  const reaches = (level: LogLevel): boolean => {
    if (rankOf(level) >= state.rank) return true;
    for (const follower of state.followers) if (rankOf(level) >= follower.rank) return true;
    return false;
  };
  const emit = (level: LogLevel, module: string, message: string, fields: LogFields = {}): void => {
    const rank = rankOf(level);
    if (rank < state.rank && state.followers.size === 0) return;
    const record: LogRecord = { wallMs: systemClock.wallMs(), level, module, message, fields };
    if (rank >= state.rank) out.write(format(record));
    for (const follower of state.followers) if (rank >= follower.rank) follower.listener(record);
  };

  const make = (module: string): LogSource => ({
    trace: (message, fields) => emit('trace', module, message, fields),
    debug: (message, fields) => emit('debug', module, message, fields),
    info: (message, fields) => emit('info', module, message, fields),
    warn: (message, fields) => emit('warn', module, message, fields),
    error: (message, fields) => emit('error', module, message, fields),
    reaches,
    child: (name) => make(module ? `${module}.${name}` : name),
    setLevel: (level) => void (state.rank = rankOf(level)),
    follow(level, listener) {
      const follower = { rank: rankOf(level), listener };
      state.followers.add(follower);
      return () => void state.followers.delete(follower);
    },
  });
  return make(options.module ?? '');
}

const rankOf = (level: LogLevel): number => LOG_LEVELS.indexOf(level);
