import type { LogFields, Logger, LogLevel } from '@tribune/platform';
import { readable } from '@tribune/tenancy';

/** Returns a logger that writes the stored IDs of services and checks as `namespace/id`. */
export function readableLog(logger: Logger): Logger {
  const at = (level: LogLevel) => (message: string, fields?: LogFields) =>
    logger[level](message, fields && readableFields(fields));
  return {
    trace: at('trace'),
    debug: at('debug'),
    info: at('info'),
    warn: at('warn'),
    error: at('error'),
    child: (module) => readableLog(logger.child(module)),
    reaches: (level) => logger.reaches?.(level) ?? true,
  };
}

const readableFields = (fields: LogFields): LogFields =>
  Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [name, typeof value === 'string' ? readable(value) : value]),
  );
