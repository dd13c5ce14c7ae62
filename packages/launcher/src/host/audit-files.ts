import type { AuditSink } from '@tribune/catalog-api';
import { messageOf, RotatingFile, type Logger, type RotatingFileOptions } from '@tribune/platform';

/** Events that the disk has not taken yet; further ones are dropped, so that a stalled disk does not fill the memory. Bytes. */
export const WAITING_MAX = 16 << 20;

/** Writes events to all configured files; undefined without any. */
export function auditFiles(files: readonly RotatingFileOptions[], logger: Logger): AuditSink | undefined {
  if (files.length === 0) return undefined;
  const opened = files.map((options) => ({ file: open(options, logger), path: options.path, dropped: 0 }));
  return {
    write(line) {
      for (const one of opened) {
        if (one.file.waiting > WAITING_MAX) {
          if (one.dropped++ === 0) logger.error('audit log too slow, dropping events', { path: one.path });
          continue;
        }
        if (one.dropped > 0) logger.warn('audit log dropped events', { path: one.path, events: one.dropped });
        one.dropped = 0;
        one.file.write(line);
      }
    },
  };
}

function open(options: RotatingFileOptions, logger: Logger): RotatingFile {
  const { path } = options;
  try {
    return new RotatingFile(options, (error) => logger.error('audit log not written', { path, error }));
  } catch (cause) {
    const advice = "Create its directory, and let the agent's user write there.";
    throw new Error(`cannot open the audit log ${path}: ${messageOf(cause)}. ${advice}`, { cause });
  }
}
