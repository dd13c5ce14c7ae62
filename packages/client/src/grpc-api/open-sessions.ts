import { Metadata, type ServiceError } from '@grpc/grpc-js';
import { untilTakenAway } from '../coordination/holding';
import { KeyClaim } from '../coordination/key-claim';
import { Session } from '../coordination/session';
import { TribuneError } from '../errors';
import { KeyValues } from '../kv/key-values';
import type { Transport } from '../transport/transport';
import { isInterruption } from './agents';
import { wasNeverSent, type CallOptions, type Given } from './call';
import type { Connection } from './connection';
import type { UnlockRequest, Session as SessionRecord } from './proto/session';
import { Calls } from './transport/calls';
import { transportOf } from './transport/grpc-transport';
import { oneKeyCalls } from './transport/kv';

/** A session that the client renews. */
export interface OpenSession {
  readonly id: string;
  /**
   * It aborts before the servers can give the session's locks to others for lack of renewals. It also aborts when another client or a
   * restore has taken the last lock that the session got from `sessions.lock`. The session is then still renewed, until it is ended.
   */
  readonly lost: AbortSignal;
  /** Returns a signal that aborts when the session loses this one of its locks. It has aborted already if the key is none of them. */
  lostLock(key: string): AbortSignal;
  /** Destroys the session. Unlock its keys first, or the next holder has to wait for the lock delay. */
  end(): Promise<void>;
}

interface Open {
  readonly session: Session;
  /** It aborts with the session, or when the last of the locks is taken away. */
  readonly lost: AbortController;
  readonly locks: Map<string, WatchedLock>;
}

interface WatchedLock {
  /** It ends the watch. */
  readonly unlocking: AbortController;
  readonly loss: AbortController;
}

export type HeldKey = Pick<UnlockRequest, 'key' | 'session'>;

const notHeld = (key: string): TribuneError => new TribuneError('CONFLICT', `${key} is not held`);

/** The reason of a caller's signal is no status of gRPC, and says nothing about the outcome. */
function wasNotExecuted(error: unknown): boolean {
  const isStatus = (error as Partial<ServiceError> | null)?.metadata instanceof Metadata;
  return isStatus && (!isInterruption(error) || wasNeverSent(error as ServiceError));
}

/** Renews the sessions of one client, and watches their locks. */
export class OpenSessions {
  private readonly open = new Map<string, Open>();
  private readonly transport: Transport;
  private readonly closed: AbortSignal;

  constructor(connection: Connection) {
    this.transport = { ...transportOf(connection), kv: oneKeyCalls(new Calls(connection, 'kv')) };
    this.closed = connection.agents.closed;
    this.closed.addEventListener('abort', () => {
      for (const { session } of this.open.values()) session.abandon(this.closed.reason);
    });
  }

  /** @param sentMs when the request that created it was sent */
  add({ id, ttlMs }: SessionRecord, sentMs: number): OpenSession {
    const session = new Session(this.transport, id, ttlMs, sentMs);
    const open: Open = { session, lost: new AbortController(), locks: new Map() };
    this.open.set(id, open);
    session.lost.addEventListener('abort', () => {
      for (const { loss } of open.locks.values()) loss.abort(session.lost.reason);
      this.forget(id);
      open.lost.abort(session.lost.reason);
    });
    if (this.closed.aborted) session.abandon(this.closed.reason);
    const end = (): Promise<void> => {
      this.forget(id);
      return session.end();
    };
    const lostLock = (key: string): AbortSignal => open.locks.get(key)?.loss.signal ?? AbortSignal.abort(notHeld(key));
    return { id, lost: open.lost.signal, lostLock, end };
  }

  locked({ key = '', session: id = '' }: Given<HeldKey>, loss = new AbortController()): void {
    const open = this.open.get(id);
    if (!open) return loss.abort(notHeld(key));
    if (open.locks.has(key)) return;
    const unlocking = new AbortController();
    open.locks.set(key, { unlocking, loss });
    const lose = (reason: TribuneError): void => {
      open.locks.delete(key);
      loss.abort(reason);
      if (open.locks.size === 0) open.lost.abort(reason);
    };
    untilTakenAway(new KeyValues(this.transport), new KeyClaim(key), id, unlocking.signal).then(
      (reason) => reason && lose(reason),
      this.transport.settings.onWarning,
    );
  }

  /**
   * A lock that this client releases or deletes itself is not lost. It is watched again if the call turns out to have kept it. If the
   * outcome is unknown, its own signal aborts.
   */
  async giveUp<T>(
    isMeant: (held: HeldKey) => boolean,
    call: () => Promise<T>,
    hasKept: (response: T) => boolean,
    { signal }: CallOptions = {},
  ): Promise<T> {
    signal?.throwIfAborted();
    const meant = [...this.open]
      .flatMap(([session, { locks }]) => [...locks].map(([key, lock]) => ({ key, session, ...lock })))
      .filter(isMeant);
    for (const { key, session, unlocking } of meant) {
      unlocking.abort();
      this.open.get(session)!.locks.delete(key);
    }
    const keep = (): void => meant.forEach((held) => this.locked(held, held.loss));
    try {
      const response = await call();
      if (hasKept(response)) keep();
      return response;
    } catch (error) {
      if (wasNotExecuted(error)) keep();
      else for (const { loss } of meant) loss.abort(error);
      throw error;
    }
  }

  private forget(id: string): void {
    const locks = this.open.get(id)?.locks;
    for (const { unlocking } of locks?.values() ?? []) unlocking.abort();
    locks?.clear();
    this.open.delete(id);
  }
}
