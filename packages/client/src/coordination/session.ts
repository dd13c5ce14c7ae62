import { TribuneError } from '../errors';
import { pause } from '../transport/backoff';
import { withDeadline } from '../transport/deadline';
import { sendRenewal } from '../transport/renewal';
import type { Transport } from '../transport/transport';

export interface SessionOptions {
  readonly name: string;
  /** What happens to the keys that it has locked when it ends. */
  readonly behavior: 'release' | 'delete';
  readonly ttlMs: number | undefined;
}

/** How a session reaches the servers, over HTTP or gRPC. */
export interface SessionCalls {
  /** Rejects with the code `NOT_FOUND` if the session has ended. */
  renew(signal: AbortSignal): Promise<unknown>;
  destroy(): Promise<unknown>;
}

const TTL_MS = 15_000;
/** Locks count as lost after this part of the TTL, so that there is time to stop the work that needs them. */
const SAFE_PART = 0.8;
const RETRY_MS = 500;

/** What locks belong to. It is renewed until it is ended. */
export class Session {
  private readonly loss = new AbortController();
  private readonly ending = new AbortController();

  /** `createdMs` is when the request that created it was sent. */
  constructor(
    private readonly calls: SessionCalls,
    readonly id: string,
    private readonly ttlMs: number,
    createdMs: number,
  ) {
    void this.keep(createdMs);
  }

  static async create(transport: Transport, options: SessionOptions, signal?: AbortSignal): Promise<Session> {
    const { name: Name, ttlMs = TTL_MS, behavior: Behavior } = options;
    // Without checks, it survives the agent that it was created with.
    const body = JSON.stringify({ Name, TTL: `${ttlMs}ms`, Behavior, NodeChecks: [] });
    const startMs = performance.now();
    const answer = await transport.send('/v1/session/create', { method: 'PUT', body, signal });
    const { ID: id } = answer.json<{ ID: string }>();
    const calls: SessionCalls = {
      renew: (limit) => sendRenewal(transport, `/v1/session/renew/${id}`, { signal: limit }),
      destroy: () => transport.send(`/v1/session/destroy/${id}`, { method: 'PUT', isRepeatable: true }),
    };
    return new Session(calls, id, ttlMs, startMs);
  }

  /** Aborted before the servers can give its locks to others. */
  get lost(): AbortSignal {
    return this.loss.signal;
  }

  /** Stops the renewals, so the session ends with its TTL. */
  abandon(reason: unknown): void {
    this.ending.abort();
    this.loss.abort(reason);
  }

  async end(): Promise<void> {
    this.ending.abort();
    await this.calls.destroy();
  }

  /** A server counts the TTL from when it gets a renewal, so never from before that was sent. */
  private async keep(createdMs: number): Promise<void> {
    const { signal: ending } = this.ending;
    const safeMs = this.ttlMs * SAFE_PART;
    try {
      for (let endMs = createdMs + safeMs; ;) {
        // The time that the last request took does not delay the next one.
        await pause(Math.max(0, endMs - safeMs + this.ttlMs / 3 - performance.now()), ending);
        const sentMs = performance.now();
        await withDeadline(endMs - sentMs, ending, (signal) => this.renew(signal));
        endMs = sentMs + safeMs;
      }
    } catch (cause) {
      if (ending.aborted) return;
      this.loss.abort(new TribuneError('CONFLICT', `The session ${this.id} has ended`, undefined, { cause }));
    }
  }

  /** Rejects only if the session is gone, or the signal is aborted. */
  private async renew(signal: AbortSignal): Promise<void> {
    for (;;)
      try {
        await this.calls.renew(signal);
        return;
      } catch (error) {
        signal.throwIfAborted();
        if ((error as TribuneError).code === 'NOT_FOUND') throw error;
        await pause(RETRY_MS, signal);
      }
  }
}
