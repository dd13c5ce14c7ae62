import { anySignal, sleep, type Clock, type Logger, type Random } from '@tribune/platform';
import type { FeedEvent, FeedRequest, FeedStream, StateApi } from '@tribune/protocol';

export interface FeedReaderCollaborators {
  readonly state: Pick<StateApi, 'feed'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly agentCount?: () => number;
}

export interface FeedReaderEvents {
  /** A new stream was opened: returns the subscriptions to request. */
  opened(): readonly FeedRequest[];
  received(event: FeedEvent): void;
  /** The stream was interrupted; another one will be opened. */
  lost(): void;
}

const BACKOFF_MIN_MS = 20;
const BACKOFF_MAX_MS = 1_000;
/** Reconnections are spread over this time for each agent of the datacenter: at first, and after repeated failures. */
const SPREAD_MIN_MS = 1;
const SPREAD_MAX_MS = 4;
/** Maximum time for processing events before other work gets a turn. */
const TURN_BUDGET_MS = 5;

/** Keeps one Feed stream open and reconnects after errors. */
export class FeedReader {
  private readonly abort = new AbortController();
  private stream: FeedStream | undefined;
  private reading: Promise<void> | undefined;
  private backoffMs = BACKOFF_MIN_MS;
  /** A reader has needed the stream since it was lost. */
  private isAwaited = false;
  private hurry: (() => void) | undefined;
  private endBackoff: (() => void) | undefined;

  constructor(
    private readonly collaborators: FeedReaderCollaborators,
    private readonly events: FeedReaderEvents,
  ) {}

  start(): void {
    this.reading ??= this.read();
  }

  async stop(): Promise<void> {
    this.abort.abort();
    this.stream?.close();
    await this.reading;
  }

  /** Ignored without an open stream: a new one starts with the result of {@link FeedReaderEvents.opened}. */
  send(request: FeedRequest): void {
    if (this.stream) return this.stream.send(request);
    this.isAwaited ||= request.kind !== 'unsubscribe';
    if (this.isAwaited) this.hurry?.();
  }

  /** Ends the stream, so that another one is opened. */
  reopen(): void {
    this.isAwaited = true;
    this.stream?.close();
  }

  retry(): void {
    this.endBackoff?.();
  }

  /** Opens another stream without a backoff, at the server that is now in use. */
  reconnect(): void {
    this.backoffMs = BACKOFF_MIN_MS;
    this.reopen();
    this.retry();
    this.hurry?.();
  }

  private async read(): Promise<void> {
    const { clock, random, logger } = this.collaborators;
    const { signal } = this.abort;
    while (!signal.aborted) {
      const ended = new AbortController();
      try {
        await this.readOnce(anySignal([signal, ended.signal]));
      } catch (error) {
        if (!signal.aborted) logger.debug('feed failed, reconnecting', { error });
      }
      ended.abort();
      this.stream = undefined;
      this.events.lost();
      await sleep(clock, this.backoffMs * (0.5 + random.next()), signal, (wake) => {
        this.endBackoff = wake;
        return () => (this.endBackoff = undefined);
      });
      if (!this.isAwaited) await this.letOthersGoFirst(signal);
      this.isAwaited = false;
      this.backoffMs = Math.min(BACKOFF_MAX_MS, this.backoffMs * 2);
    }
  }

  /** Servers accept only so many connections per second. Agents with a waiting request get theirs before the others. */
  private async letOthersGoFirst(signal: AbortSignal): Promise<void> {
    const { clock, random, agentCount } = this.collaborators;
    if (!agentCount) return;
    const spreadMs = Math.min(SPREAD_MAX_MS, (SPREAD_MIN_MS * this.backoffMs) / BACKOFF_MIN_MS) * agentCount();
    await sleep(clock, spreadMs * random.next(), signal, (wake) => {
      this.hurry = wake;
      return () => (this.hurry = undefined);
    });
  }

  private async readOnce(signal: AbortSignal): Promise<void> {
    const { clock, state } = this.collaborators;
    const stream = state.feed(signal);
    this.stream = stream;
    for (const request of this.events.opened()) stream.send(request);
    let turnEndsMs = clock.monotonicMs() + TURN_BUDGET_MS;
    for await (const event of stream) {
      this.backoffMs = BACKOFF_MIN_MS;
      this.events.received(event);
      if (clock.monotonicMs() < turnEndsMs) continue;
      await new Promise(setImmediate);
      turnEndsMs = clock.monotonicMs() + TURN_BUDGET_MS;
    }
  }
}
