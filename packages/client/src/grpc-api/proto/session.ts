// Made by bin/proto-types.mjs from the files in proto/.

import type { CallOptions, Given } from '../call';

export interface Sessions {
  /** Creates a session. It needs `session:write` for the session's node. A retry can leave an unused session, which ends with its TTL. */
  create(request: Given<CreateRequest>, options?: CallOptions): Promise<Session>;
  /**
   * Restarts the TTL. Call it after each third of the TTL, at any agent, and retry if it fails. Treat the session's locks as lost on
   * NOT_FOUND, and before a whole TTL has passed since you sent the last successful renewal.
   */
  renew(request: Given<RenewRequest>, options?: CallOptions): Promise<Session>;
  /** Ends a session, if it exists. Locks that it still holds become free after its lock delay. */
  destroy(request: Given<DestroyRequest>, options?: CallOptions): Promise<DestroyResponse>;
  /** Reads one session, such as the holder of a lock. */
  get(request: Given<GetRequest>, options?: CallOptions): Promise<GetResponse>;
  /**
   * Waits until the session holds the key. It needs `key:write`. Waiters get the lock in no particular order, and must keep renewing
   * their sessions. NOT_FOUND: the session has ended. FAILED_PRECONDITION: the key exists and is not a lock.
   *
   * It is safe to retry at any agent, because an agent takes the lock only for a client that still answers its HTTP/2 pings. A call
   * that was cancelled or interrupted may have taken the lock before, so retry it or call `Unlock`. Each response has a new
   * fencing token.
   */
  lock(request: Given<LockRequest>, options?: CallOptions): Promise<LockResponse>;
  /**
   * Frees the lock without a lock delay, and clears its value. It is safe to retry: a copy that arrives late frees no later
   * acquisition. FAILED_PRECONDITION: the session still holds the key, but another write has given it a new fencing token.
   */
  unlock(request: Given<UnlockRequest>, options?: CallOptions): Promise<UnlockResponse>;
}

export type Behavior = 'RELEASE' | 'DELETE';

export interface Session {
  readonly id: string;
  readonly name: string;
  readonly node: string;
  /** 0: it was created over HTTP without a TTL. */
  readonly ttlMs: number;
  readonly lockDelayMs: number;
  readonly behavior: Behavior;
  readonly checks: readonly string[];
}

export interface CreateRequest {
  /** A label for operators. */
  readonly name: string;
  /** From `session_ttl_min`, by default 10 s, to 24 h. 0: 15 s, or that minimum if it is higher. */
  readonly ttlMs: number;
  /** If the session ends while it holds a lock, nobody gets that lock for this long. At most 60 s. Absent: 15 s. */
  readonly lockDelayMs?: number;
  readonly behavior: Behavior;
  /** The session ends when this node is deregistered. Empty: the node `leased`, so that the session outlives any agent. */
  readonly node: string;
  /** The IDs of checks on that node. The session ends when one of them turns critical. */
  readonly checks: readonly string[];
}

export interface RenewRequest {
  readonly id: string;
}

export interface DestroyRequest {
  readonly id: string;
}

export interface DestroyResponse {}

export interface GetRequest {
  readonly id: string;
}

export interface GetResponse {
  readonly revision: string;
  /** Absent if it does not exist, or the token may not read it. */
  readonly session: Session | null;
  /** ACLs have removed the session from the result. */
  readonly filteredByAcls: boolean;
}

export interface LockRequest {
  /** `tribune lock jobs/report` uses the key `jobs/report/.lock`. */
  readonly key: string;
  readonly session: string;
  /** The key's value while the lock is held. */
  readonly value: Uint8Array;
  /** Returns immediately if the lock is not free. */
  readonly noWait: boolean;
}

export interface LockResponse {
  /** It can be false only with `no_wait`. */
  readonly acquired: boolean;
  /**
   * It is higher than that of every earlier holder, even if the key was deleted or a backup was restored in between. Send it to the
   * protected resource, which rejects a number below the highest that it has seen.
   */
  readonly fencingToken: string;
}

export interface UnlockRequest {
  readonly key: string;
  readonly session: string;
  /**
   * The acquisition to end, from the last response of `Lock`. It is the key's `modify_index`, so leave it out if you also write the key
   * with `kv.v1`. Absent: the acquisition that the session has while the client waits for this call.
   */
  readonly fencingToken?: string;
}

export interface UnlockResponse {
  /** False if the session did not hold the lock. */
  readonly released: boolean;
}
