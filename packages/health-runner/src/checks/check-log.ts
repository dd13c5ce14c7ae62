import type { Clock, LogFields, Logger } from '@tribune/platform';
import type { Observation } from '../core/check-state';

const REASON_LENGTH_MAX = 200;
/** Some outputs differ in every run. */
const NEW_REASON_MS = 60_000;

/** One result of a check, and its status before and after it. */
export interface Outcome {
  readonly seen: Observation;
  readonly before: string;
  readonly after: string;
}

/** The log has other readers than the check, so it leaves out the body of an HTTP response. */
const reasonOf = ({ output }: Observation): string =>
  output.slice(0, REASON_LENGTH_MAX).split(' Output: ')[0]!.trim() || 'no output';

/** Logs each change of a status, the first failure in a row, and each new reason. The debug level has every failure. */
export class CheckLog {
  /** What was last logged of the checks that are failing. */
  private readonly failing = new Map<string, { readonly reason: string; readonly atMs: number }>();

  constructor(
    private readonly logger: Logger,
    private readonly clock: Clock,
  ) {}

  /** @param fields name the check in the log */
  note(key: string, { seen, before, after }: Outcome, fields: LogFields = { check: key }): void {
    const { logger } = this;
    const isFailure = seen.status === 'critical';
    if (!isFailure) this.failing.delete(key);
    if (after !== before && after === 'passing') return logger.info('Check is now passing', fields);
    if (after === before && !isFailure) return;
    const [reason, atMs] = [reasonOf(seen), this.clock.monotonicMs()];
    const last = this.failing.get(key);
    const isNews = after !== before || !last || (last.reason !== reason && atMs - last.atMs >= NEW_REASON_MS);
    if (isNews && isFailure) this.failing.set(key, { reason, atMs });
    logger[isNews ? 'warn' : 'debug'](after === before ? 'Check failed' : `Check is now ${after}`, {
      ...fields,
      reason,
    });
  }

  forget(key: string): void {
    this.failing.delete(key);
  }
}
