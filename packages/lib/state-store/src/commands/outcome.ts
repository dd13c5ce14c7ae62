import type { HealthCheck, KvEntry, Node, ServiceInstance } from '@tribune/model';

/** The result of `apply` for the proposer. `error` has Consul's error message (HTTP 500 unless noted). */
export type Outcome =
  /** `ok` is the `true` or `false` of KV writes, and always true for registrations. */
  | { readonly kind: 'done'; readonly ok: boolean }
  | { readonly kind: 'session'; readonly id: string }
  | TxnOutcome
  | { readonly kind: 'error'; readonly message: string };

export interface TxnOutcome {
  readonly kind: 'txn';
  /** It is null if the transaction has succeeded, but its results are omitted, for example because they are too many. */
  readonly results: readonly TxnResult[] | null;
  readonly errors: readonly TxnError[];
}

export type TxnResult =
  /** `value` is omitted from results of writes, as in Consul. */
  | { readonly kind: 'kv'; readonly entry: KvEntry; readonly withValue: boolean }
  | { readonly kind: 'node'; readonly node: Node }
  | { readonly kind: 'service'; readonly service: ServiceInstance }
  | { readonly kind: 'check'; readonly check: HealthCheck };

/** Limits for the results of a transaction. */
export interface ResultLimits {
  readonly rowsMax: number;
  /** Bytes of keys and values. */
  readonly bytesMax: number;
}

export interface TxnError {
  readonly opIndex: number;
  readonly what: string;
}

/** The result of one operation of a transaction: its rows, or the error for which the transaction is rolled back. */
export type OperationEffect = { readonly results: readonly TxnResult[] } | { readonly what: string };

/** The effect of a KV operation. `entry` is the row afterwards, for transactions; undefined after a deletion. */
export type KvEffect =
  | { readonly kind: 'done'; readonly entry?: KvEntry }
  /** The condition did not hold. */
  | { readonly kind: 'refused' }
  | { readonly kind: 'error'; readonly message: string };
