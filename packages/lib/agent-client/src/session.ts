import { setMaxListeners } from 'node:events';
import { printJson, type JsonValue as Json } from '@tribune/http-api/exact-json';
import { sleep, type Clock } from '@tribune/platform';
import { HttpFailure } from './failure';
import type { HttpClient } from './http-client';
import { RESPONSE_MS } from './time-limits';

/** Consul's: long enough for a leader election, short enough for a crashed holder. */
export const SESSION_TTL_MS = 15_000;
const RENEW_RETRY_MS = 500;
/** A renewal without a response does not delay the next one, which has a new connection, for longer than this. */
const RENEW_PATIENCE_MS = 1_000;
/** The response to an older renewal would confirm too little to be of use. */
const RENEW_MS_MAX = SESSION_TTL_MS;
const NOT_FOUND = 404;

export interface SessionTiming {
  readonly ttlMs: number;
  /** The time between two renewals. */
  readonly intervalMs: number;
}

/** A session with a TTL that is renewed until `end`. */
export class RenewedSession {
  private readonly stopped = new AbortController();

  private constructor(
    readonly id: string,
    private readonly client: HttpClient,
    private readonly clock: Clock,
    /** When the last successful request was sent: the session existed later than that, and its TTL started later. */
    private confirmedMs: number,
  ) {}

  /** `entry` is the body for `/v1/session/create`, without the TTL. */
  static async create(
    client: HttpClient,
    clock: Clock,
    entry: Readonly<Record<string, Json>>,
    { ttlMs, intervalMs }: SessionTiming = { ttlMs: SESSION_TTL_MS, intervalMs: SESSION_TTL_MS / 2 },
  ): Promise<RenewedSession> {
    const body = printJson({ ...entry, TTL: `${ttlMs / 1000}s` });
    const sentMs = clock.monotonicMs();
    const { ID } = await client.ask('PUT /v1/session/create', {}, { body, silenceMsMax: RESPONSE_MS });
    const session = new RenewedSession(ID, client, clock, sentMs);
    void session.keepAlive(intervalMs);
    return session;
  }

  /** The time since the servers last confirmed the session. */
  get unconfirmedMs(): number {
    return this.clock.monotonicMs() - this.confirmedMs;
  }

  /** Resolves when no renewal has succeeded for `limitMs`, or when `signal` aborts. */
  async untilUnconfirmed(limitMs: number, signal: AbortSignal): Promise<void> {
    while (!signal.aborted && this.unconfirmedMs < limitMs)
      await sleep(this.clock, Math.ceil(limitMs - this.unconfirmedMs), signal);
  }

  async renew(signal: AbortSignal): Promise<void> {
    const sentMs = this.clock.monotonicMs();
    await this.client.tell('PUT /v1/session/renew/{id}', { id: this.id }, { signal, silenceMsMax: RENEW_MS_MAX });
    this.confirmedMs = Math.max(this.confirmedMs, sentMs);
  }

  /** Stops the renewal and leaves the session to its TTL. */
  abandon(): void {
    this.stopped.abort();
  }

  /** Stops the renewal and destroys the session; it is no error when the session is gone already. */
  async end(): Promise<void> {
    this.abandon();
    await this.client
      .tell('PUT /v1/session/destroy/{id}', { id: this.id }, { silenceMsMax: RESPONSE_MS })
      .catch(() => {});
  }

  /** Returns when the session is gone: the holder of a lock notices that by reading the lock. */
  private async keepAlive(intervalMs: number): Promise<void> {
    const { signal } = this.stopped;
    // Each open renewal listens.
    setMaxListeners(0, signal);
    await sleep(this.clock, intervalMs, signal);
    while (!signal.aborted) {
      const answered = new AbortController();
      void this.renewUnlessGone(signal).then(() => answered.abort());
      await sleep(this.clock, RENEW_PATIENCE_MS, answered.signal);
      const retryMs = answered.signal.aborted ? RENEW_RETRY_MS : 0;
      await sleep(this.clock, Math.max(retryMs, intervalMs - this.unconfirmedMs), signal);
    }
  }

  private async renewUnlessGone(signal: AbortSignal): Promise<void> {
    await this.renew(signal).catch((error: unknown) => {
      if (error instanceof HttpFailure && error.status === NOT_FOUND) this.abandon();
    });
  }
}
