import { untilTakenAway } from '../coordination/holding';
import { KeyClaim } from '../coordination/key-claim';
import { Session } from '../coordination/session';
import { KeyValues } from '../kv/key-values';
import type { Transport } from '../transport/transport';
import { isInterruption } from './agents';
import type { Given } from './call';
import type { Connection } from './connection';
import type { UnlockRequest, Session as SessionRecord } from './proto/session';
import { transportOf } from './transport/grpc-transport';

/** A session that the client renews. */
export interface OpenSession {
  readonly id: string;
  /**
   * It aborts before the servers can give the session's locks to others for lack of renewals. It also aborts when a deletion or a
   * restore has taken a lock that the session got from `sessions.lock`.
   */
  readonly lost: AbortSignal;
  /** Destroys the session. Unlock its keys first, or the next holder has to wait for the lock delay. */
  end(): Promise<void>;
}

interface Open {
  readonly session: Session;
  /** Each key that it holds has the controller that ends its watch. */
  readonly locks: Map<string, AbortController>;
}

export type HeldKey = Pick<UnlockRequest, 'key' | 'session'>;

/** Renews the sessions of one client, and watches their locks. */
export class OpenSessions {
  private readonly open = new Map<string, Open>();
  private readonly transport: Transport;
  private readonly closed: AbortSignal;

  constructor(connection: Connection) {
    this.transport = transportOf(connection);
    this.closed = connection.agents.closed;
    this.closed.addEventListener('abort', () => {
      for (const { session } of this.open.values()) session.abandon(this.closed.reason);
    });
  }

  /** @param sentMs when the request that created it was sent */
  add({ id, ttlMs }: SessionRecord, sentMs: number): OpenSession {
    const session = new Session(this.transport, id, ttlMs, sentMs);
    const { lost } = session;
    this.open.set(id, { session, locks: new Map() });
    lost.addEventListener('abort', () => this.forget(id));
    if (this.closed.aborted) session.abandon(this.closed.reason);
    const end = (): Promise<void> => {
      this.forget(id);
      return session.end();
    };
    return { id, lost, end };
  }

  locked({ key = '', session: id = '' }: Given<HeldKey>): void {
    const open = this.open.get(id);
    if (!open || open.locks.has(key)) return;
    const unlocking = new AbortController();
    open.locks.set(key, unlocking);
    untilTakenAway(new KeyValues(this.transport), new KeyClaim(key), id, unlocking.signal).then(
      (reason) => reason && open.session.abandon(reason),
      this.transport.settings.onWarning,
    );
  }

  /** A lock that this client releases or deletes itself is not lost. It is watched again if the call turns out to have kept it. */
  async giveUp<T>(
    isMeant: (held: HeldKey) => boolean,
    call: () => Promise<T>,
    hasKept: (response: T) => boolean,
  ): Promise<T> {
    const meant = [...this.open]
      .flatMap(([session, { locks }]) => [...locks.keys()].map((key) => ({ key, session })))
      .filter(isMeant);
    for (const { key, session } of meant) {
      const { locks } = this.open.get(session)!;
      locks.get(key)!.abort();
      locks.delete(key);
    }
    const keep = (): void => meant.forEach((held) => this.locked(held));
    try {
      const response = await call();
      if (hasKept(response)) keep();
      return response;
    } catch (error) {
      if (!isInterruption(error)) keep();
      throw error;
    }
  }

  private forget(id: string): void {
    for (const unlocking of this.open.get(id)?.locks.values() ?? []) unlocking.abort();
    this.open.delete(id);
  }
}
