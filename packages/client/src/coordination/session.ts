import { TribuneError } from '../errors';
import { pause } from '../transport/backoff';
import { withDeadline } from '../transport/deadline';
import { sendRenewal } from '../transport/renewal';
import { retried } from '../transport/retry';
import type { NewSession, Transport } from '../transport/transport';

/** Locks count as lost after this part of the TTL, so that there is time to stop the work that needs them. */
const SAFE_PART = 0.8;
const RETRY_MS = 500;

/** What locks belong to. It is renewed until it is ended. */
export class Session {
  private readonly loss = new AbortController();
  private readonly ending = new AbortController();

  /** `createdMs` is when the request that created it was sent. */
  constructor(
    private readonly transport: Transport,
    readonly id: string,
    private readonly ttlMs: number,
    createdMs: number,
  ) {
    void this.keep(createdMs);
  }

  /** A request that is repeated can leave an unused session, which ends with its TTL. */
  static async create(transport: Transport, session: NewSession, signal?: AbortSignal): Promise<Session> {
    let sentMs = 0;
    const attempt = (): Promise<string> => {
      sentMs = performance.now();
      return transport.sessions.create(session, signal);
    };
    // Over HTTP, an invalid TTL is an error of the server.
    const id = await retried(transport.settings, attempt, { isRepeatable: 'unanswered', signal });
    return new Session(transport, id, session.ttlMs, sentMs);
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
    const { settings, sessions } = this.transport;
    await retried(settings, () => sessions.destroy(this.id), { isRepeatable: true });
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
    const { settings, sessions } = this.transport;
    for (;;)
      try {
        await sendRenewal(settings, (copy) => sessions.renew(this.id, copy), signal);
        return;
      } catch (error) {
        signal.throwIfAborted();
        if ((error as TribuneError).code === 'NOT_FOUND') throw error;
        await pause(RETRY_MS, signal);
      }
  }
}
