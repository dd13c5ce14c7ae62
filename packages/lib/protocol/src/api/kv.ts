import type { KvEntry } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { Reasoned } from './origin';
import type { PageOptions, ReadOptions, Revisioned, Watch, WatchEvent, WatchOptions } from './catalog';
import type { Stamp } from './journal';

/** Bytes of one value, as in Consul. */
export const KV_VALUE_BYTES_MAX = 512 * 1024;
/** Operations of one transaction, as in Consul. */
export const KV_TXN_OPERATIONS_MAX = 128;

export interface KvPut extends Reasoned {
  readonly key: StoredName;
  readonly value: Uint8Array;
  /** @default 0n */
  readonly flags?: bigint;
  /** If it is not met, nothing is written. */
  readonly condition?: KvPutCondition;
}

export type KvPutCondition =
  /** The entry's modifyIndex is this; 0: it does not exist. */
  | { readonly kind: 'cas'; readonly modifyIndex: number }
  /** The session acquires the lock, or holds it already. */
  | { readonly kind: 'acquire'; readonly session: string }
  | { readonly kind: 'release'; readonly session: string };

export interface KvDelete extends Reasoned {
  readonly key: StoredName;
  /** Every key that starts with `key`. */
  readonly prefix?: boolean;
  /** Only when the entry's modifyIndex is this. */
  readonly cas?: number;
}

export interface KvGet extends ReadOptions {
  /** The entry as it was right after this revision. @default as it is now */
  readonly revision?: number;
}

export interface KvHistoryRequest {
  readonly key: StoredName;
  /** Only older versions than this revision. */
  readonly before?: number;
  /** 1 to 1,000. @default 50 */
  readonly limit?: number;
}

/** What one revision did to a key: when, who, why. */
export interface KvVersion extends Stamp {
  readonly revision: number;
  /** `created`, `changed`, `deleted`, `locked` or `unlocked`. */
  readonly action: string;
  /** The entry afterwards; undefined if it was deleted. */
  readonly entry: KvEntry | undefined;
}

export interface KvHistory {
  /** The newest first. */
  readonly versions: readonly KvVersion[];
  /** For `before`, to get older ones; undefined after the last. */
  readonly next: number | undefined;
  /** The list ends before older versions, whose values the token may not read. @default false */
  readonly isFiltered?: boolean;
}

export interface KvList extends ReadOptions, PageOptions {
  readonly prefix: StoredName;
}

export type KvTxnOp =
  | { readonly verb: 'set'; readonly key: StoredName; readonly value: Uint8Array; readonly flags: bigint }
  | {
      readonly verb: 'cas';
      readonly key: StoredName;
      readonly value: Uint8Array;
      readonly flags: bigint;
      readonly index: number;
    }
  | {
      readonly verb: 'lock' | 'unlock';
      readonly key: StoredName;
      readonly value: Uint8Array;
      readonly flags: bigint;
      readonly session: string;
    }
  | {
      readonly verb: 'get' | 'get-or-empty' | 'get-tree' | 'check-not-exists' | 'delete' | 'delete-tree';
      readonly key: StoredName;
    }
  | { readonly verb: 'check-index' | 'delete-cas'; readonly key: StoredName; readonly index: number }
  | { readonly verb: 'check-session'; readonly key: StoredName; readonly session: string };

export interface KvTxnError {
  /** Position in the request. */
  readonly opIndex: number;
  readonly what: string;
}

export type KvTxnOutcome =
  /** Reads return entries, writes return entries without the value, deletions return nothing. */
  | { readonly committed: true; readonly revision: number; readonly results: readonly KvEntry[] }
  | { readonly committed: false; readonly revision: number; readonly errors: readonly KvTxnError[] };

export interface KvWatchOptions extends WatchOptions {
  /** Only the key that equals the prefix is watched. @default false */
  readonly exact?: boolean;
}

export type KvWatchEvent = WatchEvent<KvEntry, string>;

/** `kv.v1`: configuration and locks for applications. In-process object or {@link connectKv}. */
export interface KvApi {
  /** `value` is undefined when the key does not exist. */
  get(key: StoredName, options?: KvGet): Promise<Revisioned<KvEntry | undefined>>;
  /** The versions of a key that the servers still have. */
  history(request: KvHistoryRequest): Promise<KvHistory>;
  put(request: KvPut): Promise<{ readonly revision: number; readonly written: boolean }>;
  delete(request: KvDelete): Promise<{ readonly revision: number; readonly deleted: boolean }>;
  /** Everything under a prefix, in byte order of the keys. */
  list(request: KvList): Promise<Revisioned<readonly KvEntry[]>>;
  /** Only keys, each cut after the first `separator` that follows the prefix. */
  listKeys(request: KvList & { readonly separator?: string }): Promise<Revisioned<readonly StoredName[]>>;
  /** All operations or none. */
  txn(operations: readonly KvTxnOp[], reason?: Reasoned): Promise<KvTxnOutcome>;
  watch(prefix: StoredName, options: KvWatchOptions, signal: AbortSignal): Watch<KvWatchEvent>;
}
