// Made by bin/proto-types.mjs from the files in proto/.

import type { CallOptions, Given } from '../call';

export interface KV {
  /** Reads one key. FAILED_PRECONDITION: the requested revision is no longer known. */
  get(request: Given<GetRequest>, options?: CallOptions): Promise<GetResponse>;
  /** The versions of a key of the last days: who changed it, when, and why. */
  history(request: Given<HistoryRequest>, options?: CallOptions): Promise<HistoryResponse>;
  /** Writes one key. */
  put(request: Given<PutRequest>, options?: CallOptions): Promise<PutResponse>;
  /** Deletes one key, or all keys with a prefix. */
  delete(request: Given<DeleteRequest>, options?: CallOptions): Promise<DeleteResponse>;
  /** Lists the entries or keys with a prefix, in byte order. */
  list(request: Given<ListRequest>, options?: CallOptions): Promise<ListResponse>;
  /**
   * Atomic: applies all of up to 128 operations, or none. Their values may have 512 KiB together (`limits.txn_max_req_len`).
   * FAILED_PRECONDITION: the results would be too large, and nothing was applied.
   */
  txn(request: Given<TxnRequest>, options?: CallOptions): Promise<TxnResponse>;
  /**
   * Everything under one prefix: a snapshot, then deltas. Resume on any server with the last revision seen; if the deltas since
   * then are gone, the watch starts with a snapshot. The first message is sent at once. Without a revision, it has every write that
   * was completed before the call.
   */
  watch(request: Given<WatchRequest>, options?: CallOptions): AsyncIterable<WatchEvent>;
}

export type Consistency = 'LINEARIZABLE' | 'STALE';

export interface Entry {
  readonly key: string;
  readonly value: Uint8Array;
  readonly flags: string;
  readonly lockIndex: string;
  /** Holder of the lock; empty when free. */
  readonly session: string;
  readonly createIndex: string;
  readonly modifyIndex: string;
}

export interface GetRequest {
  readonly key: string;
  readonly consistency: Consistency;
  /** The entry as it was right after this revision; 0: as it is now. */
  readonly revision: string;
}

export interface GetResponse {
  readonly revision: string;
  /** Absent when the key does not exist. */
  readonly entry: Entry | null;
}

export interface HistoryRequest {
  readonly key: string;
  /** Only older versions than this revision; 0: from the newest on. */
  readonly before: string;
  /** 1 to 1000; 0: 50. */
  readonly limit: number;
}

export interface HistoryResponse {
  /** The newest first. */
  readonly versions: readonly Version[];
  /** For `before`, to get older versions; 0: there are none. */
  readonly next: string;
  /** The list ends before older versions, whose values need `key:write` for this token. */
  readonly filteredByAcls: boolean;
}

export interface Version {
  readonly revision: string;
  /** Milliseconds since the Unix epoch. */
  readonly timeMs: string;
  /** `created`, `changed`, `deleted`, `locked` or `unlocked`. */
  readonly action: string;
  readonly author: Author | null;
  /** The reason that the author gave. */
  readonly message: string;
  /** Absent if the key was deleted. */
  readonly entry: Entry | null;
}

export interface Author {
  /** Accessor and description of the access token. */
  readonly accessor: string;
  readonly description: string;
  /** The agent that took the request, and the address of its client. */
  readonly node: string;
  readonly address: string;
}

export interface PutRequest {
  readonly key: string;
  readonly value: Uint8Array;
  readonly flags: string;
  /** Write only when the entry's modify_index is this; 0: only when it does not exist. */
  readonly cas?: string;
  /** Lock the key for this session. */
  readonly acquire?: string;
  readonly release?: string;
  /** The reason for the change, for its history: at most 512 bytes. */
  readonly message: string;
}

export interface PutResponse {
  readonly revision: string;
  /** False: the condition did not hold and nothing was written. */
  readonly written: boolean;
}

export interface DeleteRequest {
  readonly key: string;
  /** Every key that starts with `key`. */
  readonly prefix: boolean;
  readonly cas?: string;
  /** As in PutRequest. */
  readonly message: string;
}

export interface DeleteResponse {
  readonly revision: string;
  readonly deleted: boolean;
}

export interface ListRequest {
  readonly prefix: string;
  readonly keysOnly: boolean;
  /** Cuts keys after the next separator behind the prefix; implies keys_only. */
  readonly separator: string;
  readonly consistency: Consistency;
  /** The maximum number of items in the response. 0: the whole list. */
  readonly pageSize: number;
  /** The `next_page_token` of the previous page. */
  readonly pageToken: string;
}

export interface ListResponse {
  readonly revision: string;
  readonly entries: readonly Entry[];
  /** With keys_only or separator. */
  readonly keys: readonly string[];
  /** ACLs have removed items from the result. */
  readonly filteredByAcls: boolean;
  /** Empty on the last page. */
  readonly nextPageToken: string;
  /** The number of items on all pages. It is set only with a `page_size`. */
  readonly totalSize: number;
  /** The token lacks this permission for some possible items, such as `node:read`. With `; all`, it can see none. */
  readonly missingPermission?: string;
}

export interface TxnRequest {
  readonly ops: readonly TxnOp[];
  /** As in PutRequest. */
  readonly message: string;
}

export interface TxnOp {
  readonly verb: TxnOpVerb;
  readonly key: string;
  readonly value: Uint8Array;
  readonly flags: string;
  /** CAS, CHECK_INDEX, DELETE_CAS: the entry's modify_index; 0 for CAS: it must not exist. */
  readonly index: string;
  /** LOCK, UNLOCK, CHECK_SESSION. */
  readonly session: string;
}

export type TxnOpVerb =
  | 'SET'
  | 'CAS'
  | 'LOCK'
  | 'UNLOCK'
  | 'GET'
  | 'GET_OR_EMPTY'
  | 'GET_TREE'
  | 'CHECK_INDEX'
  | 'CHECK_SESSION'
  | 'CHECK_NOT_EXISTS'
  | 'DELETE'
  | 'DELETE_TREE'
  | 'DELETE_CAS';

export interface TxnError {
  readonly opIndex: number;
  readonly what: string;
}

export interface TxnResponse {
  readonly revision: string;
  readonly committed: boolean;
  /** Of reads with their value, of writes without it; deletions have none. */
  readonly results: readonly Entry[];
  readonly errors: readonly TxnError[];
}

export interface WatchRequest {
  readonly prefix: string;
  /** 0: start with a snapshot. */
  readonly fromRevision: string;
  /**
   * From the last event. All servers of a cluster have the same one. If it has changed (restored from a backup,
   * other permissions), the watch starts with a snapshot.
   * Empty: resume by revision only, which is safe as long as the cluster keeps its data.
   */
  readonly history: string;
  /** The maximum number of items in one message. 0: as many as fit into about 64 KiB. */
  readonly pageSize: number;
  /** Watches only the key that equals the prefix, such as that of a lock. */
  readonly exact: boolean;
}

export interface WatchEvent {
  readonly snapshot?: WatchEventSnapshot;
  readonly delta?: WatchEventDelta;
  /** Pass it in the request to resume. */
  readonly history: string;
  /** The token lacks this permission for some possible items, such as `node:read`. With `; all`, it can see none. */
  readonly missingPermission?: string;
}

export interface WatchEventSnapshot {
  readonly revision: string;
  readonly entries: readonly Entry[];
  /** A large snapshot is sent in parts; true for all but the last. Use the state and its revision after the last part. */
  readonly more: boolean;
}

export interface WatchEventDelta {
  readonly revision: string;
  readonly upserts: readonly Entry[];
  readonly removals: readonly string[];
  /** As in Snapshot. */
  readonly more: boolean;
}
