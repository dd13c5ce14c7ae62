import type { Timed } from './search';

/** Requests to Consul's KV store. Every written value is unique and so identifies its write. */
export type KvAction =
  | { readonly kind: 'get' }
  | { readonly kind: 'put'; readonly value: string }
  /** Index 0: only if there is none. */
  | { readonly kind: 'cas'; readonly index: number; readonly value: string }
  | { readonly kind: 'delete' }
  | { readonly kind: 'delete-cas'; readonly index: number }
  | { readonly kind: 'acquire' | 'release'; readonly session: string; readonly value: string }
  /**
   * The session is invalidated and the key deleted (behavior `delete`); with a lock delay nobody can lock it for a
   * while.
   */
  | { readonly kind: 'invalidate'; readonly session: string; readonly delays?: boolean };

/** Changes by the servers themselves. */
export interface KvEffect {
  /** The lock delay has passed that began with the invalidation of `session`. */
  readonly kind: 'delay-ends';
  readonly session: string;
}

/** A row as returned by a read; `session` is '' without a holder. */
export interface KvRow {
  readonly value: string;
  readonly modifyIndex: number;
  readonly lockIndex: number;
  readonly session: string;
}

/** The answer of a read is a row or none; that of a write is whether it was applied. */
export type KvAnswer = { readonly row: KvRow | undefined } | { readonly done: boolean };

export interface KvOperation extends Timed {
  readonly key: string;
  readonly action: KvAction | KvEffect;
  /** Undefined while the result is unknown (`returnedAt` is Infinity then). */
  readonly answer?: KvAnswer;
  readonly client?: number;
}
