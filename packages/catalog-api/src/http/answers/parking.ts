import { FairRoom } from '@tribune/client-limits';
import type { Clock, Timer } from '@tribune/platform';
import { isTenancySwitch, type View } from '@tribune/state-store';
import type { BeforeApplicationShutdown, OnApplicationShutdown, OnModuleInit } from '@nestjs/common';
import type { CachedResponse, Waiter } from './cached-response';
import { ResponseCache, type CacheLimits, type SharedQuery } from './response-cache';
import type { QueryResources } from '../../core/queries/query-run';

/**
 * Time for sending responses in one turn of the event loop. It grows with the duration of the other work in a turn: clients
 * repeat their query at once, and those queries must not delay the responses to other clients.
 */
const SEND_MS = 10;
/** Responses between two readings of the clock. */
const SENT_PER_CLOCK_READING = 16;

/** Unused responses are dropped after one to two of these intervals. Milliseconds. */
const UNUSED_MS = 30_000;

/**
 * Blocking queries. Requests that wait for the same change share a response. When its rows change, the next response is evaluated
 * and encoded once and sent to all of them, for {@link SEND_MS} per turn of the event loop.
 */
export class Parking implements OnModuleInit, BeforeApplicationShutdown, OnApplicationShutdown {
  readonly responses: ResponseCache;
  /** Counts the waiting requests of each tenant and token. */
  readonly room = new FairRoom();
  private readonly superseded: { readonly query: SharedQuery; readonly waiters: readonly Waiter[] }[] = [];
  private readonly waiting = new Set<Waiter>();
  private isScheduled = false;
  private sweep: Timer | undefined;
  private unfollow: (() => void) | undefined;

  constructor(
    private readonly view: View,
    limits: CacheLimits,
    resources: QueryResources,
    private readonly clock: Clock,
    private readonly onFailure: (error: unknown) => void,
  ) {
    this.responses = new ResponseCache(view, limits, resources, (query, response) => this.supersede(query, response));
  }

  onModuleInit(): void {
    this.sweep ??= this.scheduleSweep();
    // No request will ask for the responses of the switch's former position again.
    this.unfollow ??= this.view.follow(
      (_, deltas) => deltas.some(isTenancySwitch) && this.responses.renewAll(),
      ['entries'],
    );
  }

  onApplicationShutdown(): void {
    this.sweep?.cancel();
    this.sweep = undefined;
    this.unfollow?.();
    this.unfollow = undefined;
    this.responses.clear();
  }

  private scheduleSweep(): Timer {
    return this.clock.setTimer(UNUSED_MS, () => {
      this.responses.dropUnused();
      this.sweep = this.scheduleSweep();
    });
  }

  /** Number of waiting requests. */
  get parked(): number {
    return this.waiting.size;
  }

  /** Answers all with the current state. Clients then repeat their query on another server. */
  beforeApplicationShutdown(): void {
    for (const waiter of this.waiting) waiter.release(waiter.latest);
  }

  /**
   * Calls `send` once: with the first response above `aboveIndex`, or with the latest one at the timeout or a disconnect. The
   * returned function ends the wait.
   */
  park(
    query: SharedQuery,
    response: CachedResponse,
    aboveIndex: number,
    timeoutMs: number,
    signal: { onClose(listener: () => void): void },
    send: (response: CachedResponse) => void,
  ): () => void {
    const waiter: Waiter = {
      aboveIndex,
      latest: response,
      isReleased: false,
      release: (final) => {
        if (waiter.isReleased) return;
        waiter.isReleased = true;
        waiter.latest.waiters.delete(waiter);
        timer.cancel();
        this.waiting.delete(waiter);
        send(final);
      },
    };
    this.waiting.add(waiter);
    const timer = this.clock.setTimer(timeoutMs, () => waiter.release(waiter.latest));
    signal.onClose(() => waiter.release(waiter.latest));
    if (!waiter.isReleased) this.place(query, waiter, response);
    return () => waiter.release(waiter.latest);
  }

  private place(query: SharedQuery, waiter: Waiter, response: CachedResponse): void {
    waiter.latest = response;
    if (response.isCurrent) response.waiters.add(waiter);
    else this.enqueue(query, [waiter]);
  }

  private supersede(query: SharedQuery, response: CachedResponse): void {
    const waiters = [...response.waiters];
    response.waiters.clear();
    this.enqueue(query, waiters);
  }

  /** Later: the caller is the state machine, which is applying a batch. */
  private enqueue(query: SharedQuery, waiters: readonly Waiter[]): void {
    this.superseded.push({ query, waiters });
    if (this.isScheduled) return;
    this.isScheduled = true;
    setImmediate(() => void this.drain());
  }

  private async drain(): Promise<void> {
    for (let next = this.superseded.shift(); next; next = this.superseded.shift()) {
      const { query, waiters } = next;
      try {
        const response = this.responses.obtain(query, true, () => waiters.some(({ isReleased }) => !isReleased));
        if (response instanceof Promise) this.renewLater(query, waiters, response);
        else await this.renew(query, waiters, response);
      } catch (error) {
        this.fail(waiters, error);
      }
    }
    this.isScheduled = false;
  }

  /** A long query does not delay the others. */
  private renewLater(query: SharedQuery, waiters: readonly Waiter[], response: Promise<CachedResponse>): void {
    response.then((made) => this.renew(query, waiters, made)).catch((error: unknown) => this.fail(waiters, error));
  }

  private fail(waiters: readonly Waiter[], error: unknown): void {
    if (waiters.some(({ isReleased }) => !isReleased)) this.onFailure(error);
    for (const waiter of waiters) waiter.release(waiter.latest);
  }

  private async renew(query: SharedQuery, waiters: readonly Waiter[], response: CachedResponse): Promise<void> {
    let released = 0;
    let untilMs = this.clock.monotonicMs() + SEND_MS;
    for (const waiter of waiters) {
      if (waiter.isReleased) continue;
      if (response.index <= waiter.aboveIndex) {
        this.place(query, waiter, response);
        continue;
      }
      waiter.release(response);
      if (++released % SENT_PER_CLOCK_READING !== 0) continue;
      // Node completes a response in later ticks, which count as well.
      await ticksDone();
      const nowMs = this.clock.monotonicMs();
      if (nowMs < untilMs) continue;
      await new Promise((resolve) => setImmediate(resolve));
      const turnMs = this.clock.monotonicMs() - nowMs;
      untilMs = nowMs + turnMs + Math.max(SEND_MS, turnMs);
    }
  }
}

function ticksDone(): Promise<void> {
  return new Promise((resolve) => process.nextTick(resolve));
}
