import { ConfigError, logSettingsOf, problemLine, type Flags } from '@tribune/config';
import { messageOf } from '@tribune/platform';
import { logToFileAtOnce } from '../host/log-output';

/** Reports the reason on standard error, and in `log_file`, which is the only output of a Windows service. */
export function reportFailedStart(flags: Flags, error: unknown): void {
  const isConfig = error instanceof ConfigError;
  const reasons = isConfig ? error.detail.problems.map(problemLine) : [withHint(messageOf(error))];
  process.stderr.write(reasons.map((reason) => `==> ${isConfig ? '' : 'Error starting agent: '}${reason}\n`).join(''));
  const log = logSettingsOf(flags);
  if (log.file === '') return;
  const logger = logToFileAtOnce({ ...log, level: 'error' });
  for (const reason of reasons) logger.error('Error starting agent', { reason });
}

/** No other program listens on the gossip port. */
const withHint = (reason: string): string =>
  /^gossip: .*address already in use$/.test(reason) ? `${reason}. Another agent runs here already` : reason;
