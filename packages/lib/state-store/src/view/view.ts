import type { Topic } from '@tribune/protocol';
import type { Delta, TableName } from './delta';
import type { ReadTables } from '../tables/tables';

/**
 * The tables for readers: they never go back, and readers can wait for exact changes. Two implementations: the state
 * machine's own tables (in the thread of raft-core) and {@link ReplicaView} (kept current by a feed).
 */
export interface View {
  readonly tables: ReadTables;
  /** All changes up to and including this revision are in `tables`. */
  readonly revision: number;
  /** Time without a connection to any server, so that `tables` may be outdated; 0 while connected. */
  readonly disconnectedMs: number;
  /** A replica has no recent sign that its server follows a leader. The view of a state machine does not have this member. */
  readonly isUnconfirmed?: boolean;
  /** Returns whether the rows are too old for the clients of that node. See {@link holdBack}. */
  isOutdatedFor?: ((node: string) => boolean) | undefined;
  /** Says when the feed has last confirmed a replica's rows, and how long before that its server had heard from a leader. */
  readonly lastProgress?: { readonly atMs: number; readonly lastContactMs: number } | undefined;
  /** A replica has the `kv_max_value_size` of its latest server, if that is below the default. */
  readonly serverValueBytesMax?: number | undefined;
  /** A replica has the mesh's default that a server has announced last, also during an outage. `acl` means that of the ACLs. */
  readonly serverIntentionPolicy?: 'allow' | 'deny' | 'acl' | undefined;
  /** It has the rows of the topics that are read, and no others. */
  readonly isPartial?: boolean;
  /**
   * Runs `read` when the rows of these topics are available, and keeps them until it has ended. All waiting between
   * requesting rows and reading them must happen inside: a partial view may drop the rows of unused topics. Rejects when no
   * server can be reached.
   */
  withTopics<T>(topics: readonly Topic[], read: () => T | Promise<T>): T | Promise<T>;
  /**
   * Resolves once `revision` is reached; undefined when it is already. A replica that has lost its feed first waits until a server
   * confirms its rows, because the revisions of a cluster that was replaced say nothing about the new one.
   */
  atLeast(revision: number): Promise<void> | undefined;
  /** Begins a fence for a read that will wait anyway. Only a partial replica has it, and returns undefined if it cannot be done. */
  deferFence?(): DeferredFence | undefined;
  /** Calls `wake` once, when one of these watch keys changes; the returned function cancels. See {@link WatchKey}. */
  park(keys: readonly WatchKey[], wake: () => void): () => void;
  /**
   * Calls the listener for every revision, with its deltas (often none), when it becomes visible. For caches and
   * streams; it must not throw. A listener for some tables names them: when the whole state is replaced, the others are
   * not compared.
   */
  follow(listener: ChangeListener, tables?: readonly TableName[]): () => void;
  /**
   * A replica calls the listener when rows that it does not have may have changed, too: after a restore, in another cluster, with other
   * permissions, and after a long time without a server.
   */
  followGaps?(listener: () => void): () => void;
}

/** `isReplaced`: the whole state was replaced, so that `deltas` are the differences of several revisions. */
export type ChangeListener = (revision: number, deltas: readonly Delta[], isReplaced?: boolean) => void;

/**
 * The rows that a query has read: `kv/<key>`, `kv-prefix/<prefix>`, `node/<name>`, `service/<name>`, `connect/<name>`,
 * `session/<id>`, `node-sessions/<node>`, `entries/<kind>`, or a whole table: `nodes`, `services`, `checks`, `kv`,
 * `sessions`, `coordinates`, `settings`. `row-watches.ts` has the keys for single rows.
 */
export type WatchKey = string;

/** The answer of a query: rows, index for blocking queries (≥ 1), and the watch keys to wait for. */
export interface Indexed<T> {
  readonly index: number;
  readonly value: T;
  readonly watch: readonly WatchKey[];
}

/** A read fence that is cheaper than an ordinary one, and may take seconds. */
export interface DeferredFence {
  /** Must be called once. Returns whether the view includes everything that was committed before the fence began. */
  end(): boolean;
}

/**
 * Returns whether even a stale read for the clients of that node must wait for a leader. A server without any state would say that
 * nothing exists, and a restarted one could take another agent's clients back in time.
 */
export const needsLeaderFor = (view: View, node: string): boolean =>
  view.isOutdatedFor?.(node) === true || (view.revision === 0 && !view.isPartial);

/**
 * After a restart, a server has the state with which it stopped. That is too old for the clients of other agents until it has caught
 * up. It is too old for its own clients, too, unless `isWhole` says that its disk has kept all of it.
 */
export function holdBack(view: View, ownNode: string, hasCaughtUp: () => boolean, isWhole: () => boolean): void {
  view.isOutdatedFor = (node) => !hasCaughtUp() && (!isWhole() || (node !== '' && node !== ownNode));
}
