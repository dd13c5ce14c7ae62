import {
  declareSize,
  eventLoopTurns,
  messageOf,
  sleep,
  SLICE_MS,
  type Clock,
  type Logger,
  type Random,
} from '@tribune/platform';
import type { SingleTask } from './single-tasks';
import type { ReplicationMetrics } from './metrics';
import { ReplicationPaused, type Source } from './source/source';
import type { ReplicationStatus, StatusRecord } from './status-record';

export interface ReplicationPorts<S extends ReplicationStatus> {
  readonly origin: Source;
  readonly status: StatusRecord<S>;
  readonly metrics: ReplicationMetrics;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

const RETRY_MS_MIN = 1_000;
const RETRY_MS_MAX = 15_000;
/** Rows that are compared and written at the same time. */
const BATCH = declareSize({ name: 'federation.replicatedRows', default: 64, min: 2 });

/** Follows another datacenter for ever: connects again after each failure, and reports how far it is. */
export abstract class ReplicationTask<S extends ReplicationStatus> implements SingleTask {
  /** When everything of the source was here. On the monotonic clock. */
  private currentAtMs = 0;
  private failure = '';

  constructor(
    /** As metrics and logs name it. */
    protected readonly source: string,
    private readonly ports: ReplicationPorts<S>,
  ) {}

  /** Ends when the connection must be made anew. */
  protected abstract connect(signal: AbortSignal): Promise<void>;

  async run(signal: AbortSignal): Promise<void> {
    const { clock, random, logger, metrics, status, origin } = this.ports;
    this.currentAtMs = clock.monotonicMs() - status.ageMs;
    this.failure = '';
    const unfollow = metrics.follow(this.source, () => ({
      lagSeconds: (clock.monotonicMs() - this.currentAtMs) / 1_000,
      isPaused: origin.isPaused,
    }));
    logger.info('replication started', { source: this.source });
    for (let delayMs = RETRY_MS_MIN; !signal.aborted; delayMs = Math.min(RETRY_MS_MAX, delayMs * 2)) {
      const startedMs = clock.monotonicMs();
      await this.connect(signal).catch((error: unknown) => (signal.aborted ? undefined : this.failed(error)));
      if (clock.monotonicMs() - startedMs > 2 * RETRY_MS_MAX) delayMs = RETRY_MS_MIN;
      await sleep(clock, delayMs * (0.5 + random.next()), signal, (wake) => origin.follow(wake));
    }
    unfollow();
  }

  /** Handles everything that can be handled, in time slices, and throws the first error at the end. */
  protected async each<T>(items: readonly T[], signal: AbortSignal, handle: (item: T) => Promise<void>): Promise<void> {
    const { clock } = this.ports;
    const errors: unknown[] = [];
    let startMs = clock.monotonicMs();
    for (const batch of BATCH.batches(items)) {
      if (signal.aborted) break;
      const results = await Promise.allSettled(batch.map(handle));
      const failed = results.find((result) => result.status === 'rejected');
      if (failed && errors.length === 0) errors.push(failed.reason);
      if (clock.monotonicMs() - startMs < SLICE_MS) continue;
      await eventLoopTurns.next();
      startMs = clock.monotonicMs();
    }
    if (errors.length > 0) throw errors[0];
  }

  protected async succeeded(details: Omit<S, keyof ReplicationStatus>): Promise<void> {
    const { clock, logger, status } = this.ports;
    this.currentAtMs = clock.monotonicMs();
    if (this.failure !== '') logger.info('replication works again', { source: this.source });
    this.failure = '';
    await status.succeeded(details);
  }

  private async failed(error: unknown): Promise<void> {
    const reason = messageOf(error);
    const { logger, metrics, status } = this.ports;
    metrics.failed(this.source);
    // Once for each reason, not for each attempt.
    if (reason !== this.failure && error instanceof ReplicationPaused)
      logger.error('replication is paused', { source: this.source, reason });
    else if (reason !== this.failure) logger.warn('replication failed, retrying', { source: this.source, reason });
    this.failure = reason;
    await status.failed(reason);
  }
}
