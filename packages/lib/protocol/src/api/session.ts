import type { Revisioned } from './catalog';

export interface PublicSession {
  readonly id: string;
  readonly name: string;
  readonly node: string;
  readonly ttlMs: number;
  readonly lockDelayMs: number;
  readonly behavior: 'RELEASE' | 'DELETE';
  readonly checks: readonly string[];
}

export interface NewSession extends Omit<PublicSession, 'id' | 'lockDelayMs'> {
  readonly lockDelayMs?: number | undefined;
}

export interface HeldKey {
  readonly key: string;
  readonly session: string;
}

export interface LockRequest extends HeldKey {
  readonly value: Uint8Array;
  readonly noWait: boolean;
}

export interface UnlockRequest extends HeldKey {
  /** 0 names no acquisition. */
  readonly fencingToken: number;
}

/** `session.v1`, whose `.proto` file explains the fields. Only applications call it, so all names are local. */
export interface SessionApi {
  create(session: NewSession): Promise<PublicSession>;
  renew(id: string): Promise<PublicSession>;
  destroy(id: string): Promise<void>;
  get(id: string): Promise<Revisioned<PublicSession | undefined>>;
  /** Resolves with the fencing token, or with undefined if the lock was not taken. The wait ends with the sender's call. */
  lock(request: LockRequest): Promise<number | undefined>;
  unlock(request: UnlockRequest): Promise<boolean>;
}
