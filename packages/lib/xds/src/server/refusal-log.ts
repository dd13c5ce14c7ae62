import { status } from '@grpc/grpc-js';
import type { Clock, LogFields, Logger } from '@tribune/platform';

const SUMMARY_MS = 10_000;
/** A server that has no leader or is overloaded refuses every client with one of these codes, again and again. */
const TEMPORARY: readonly status[] = [status.UNAVAILABLE, status.RESOURCE_EXHAUSTED];
/** This many temporary refusals are logged between two summaries, and the rest are only counted. */
const LINES_MAX = 10;

/** Logs why xDS streams were refused, without a line for each of thousands of clients during an outage. */
export class RefusalLog {
  private count = 0;
  private lastReason = '';

  constructor(
    private readonly logger: Logger,
    private readonly clock: Clock,
  ) {}

  add(code: status, message: string, fields: LogFields & { readonly reason: string }): void {
    if (TEMPORARY.includes(code)) {
      if (this.count++ === 0) this.clock.setTimer(SUMMARY_MS, () => this.summarize());
      this.lastReason = fields.reason;
      if (this.count > LINES_MAX) return;
    }
    this.logger.warn(message, fields);
  }

  private summarize(): void {
    const { count, lastReason } = this;
    this.count = 0;
    if (count > LINES_MAX) this.logger.warn('more xDS streams were refused', { count: count - LINES_MAX, lastReason });
  }
}

const known = new WeakMap<Logger, RefusalLog>();

/** All streams that share a logger share one log. */
export function refusalLogOf({ logger, clock }: { readonly logger: Logger; readonly clock: Clock }): RefusalLog {
  if (!known.has(logger)) known.set(logger, new RefusalLog(logger, clock));
  return known.get(logger)!;
}
