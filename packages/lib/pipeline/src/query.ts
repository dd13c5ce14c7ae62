import type { Grant, Requirement } from '@tribune/acl';
import type { Topic } from '@tribune/protocol';
import type { ReadTables } from '@tribune/state-store';
import type { StoredName, Tenant } from '@tribune/tenancy';
import type { GrantedRead } from './read';

/** What a handler wants to read from the state. */
export type Query<Response> = DirectQuery<Response> | CachedQuery<Response>;

interface QueryScope {
  /** A partial view must have these topics. */
  readonly topics: readonly Topic[];
  readonly access: ReadAccess;
  /** The prefix of the keys that are read. Some callers can get canary values of them. */
  readonly keys?: StoredName | undefined;
  /** @default that of the operation */
  readonly tenant?: Tenant | undefined;
  /** The query lists the rows of all tenants, and chooses among them itself. */
  readonly crossesTenants?: boolean | undefined;
  /** An unknown token counts as the anonymous one. */
  readonly acceptsAnyToken?: boolean | undefined;
  /**
   * Returns whether the result depends on the servers' configuration. If so, a client agent forwards the request, and
   * uses its own configuration only during an outage. If not, it responds itself, after a brief fence.
   */
  readonly needsServerSettings?: ((tables: ReadTables) => boolean) | undefined;
  /** The query is a watch that takes no subscription in a replica that is half full, which leaves the room to others. */
  readonly yieldsRoom?: boolean | undefined;
  /** A client agent lacks something for it, whatever rows it has. */
  readonly isForServers?: boolean | undefined;
}

/** A query that is evaluated for each caller. */
export interface DirectQuery<Response> extends QueryScope {
  /** Stored rows cannot serve it, so a client agent asks a server if it must store the answer for an outage. */
  readonly isStoredAsResponse?: boolean;
  /** `tables` has the rows of the tenant, and with `access.isFiltered` only those that the token may read. */
  evaluate(tables: ReadTables, read: GrantedRead): Response | Promise<Response>;
}

/** A query whose callers share one encoded result, for which they can also wait. The interface stores it, in its own encoding. */
export interface CachedQuery<Response, Result extends CachedResult = CachedResult> extends QueryScope {
  /** Anything else than the operation's subject that the result depends on. */
  readonly variant: string;
  /** How long a blocking query waits, after the agent's default and maximum have been applied. */
  readonly waitMs: number;
  /** The caller has disconnected. */
  readonly isAbandoned: boolean;
  /** Returns the cached result, without computing one. */
  peek(key: string): Result | undefined;
  /** Returns the cached result, or computes it. */
  obtain(key: string, read: GrantedRead): Result | Promise<Result>;
  /** Throws if no further blocking query is allowed for this token. */
  requireRoom(grant: Grant): void;
  /**
   * Calls `end` once: with the first result above the read's index, or with the latest one at the timeout or a disconnect.
   * Returns a function that ends the wait, or undefined if it has ended already.
   */
  wait(key: string, read: GrantedRead, result: Result, end: (last: Result) => void): (() => void) | undefined;
  respond(result: Result, read: GrantedRead): Response;
  /** Evaluates the query on stored rows, for this caller alone. */
  evaluateStored(
    tables: ReadTables,
    read: GrantedRead,
  ): Promise<{ readonly index: number; readonly response: Response }>;
}

export interface CachedResult {
  /** No row of the result has changed after this index. */
  readonly index: number;
  /** False once a row has changed. */
  readonly isCurrent: boolean;
}

/** What a token needs for a read. */
export interface ReadAccess {
  /** A token without this permission is refused. */
  readonly requires?: Requirement | undefined;
  /** Throws to refuse a token, where that depends on the rows. */
  readonly guard?: (grant: Grant, tables: ReadTables) => void;
  /** The query runs on the rows that the token may read. */
  readonly isFiltered: boolean;
}

export type Consistency = 'leader' | 'stale' | 'consistent';

export interface ReadOptions {
  readonly consistency: Consistency;
  /** If the state is older, a stale read gets default consistency. Infinity means no limit. */
  readonly maxStaleMs: number;
  /** The view is read as it is, without asking how current it is. */
  readonly isLocal: boolean;
  /** The caller relies on this read during an outage. */
  readonly cached: boolean;
  /** The read blocks until its result has a higher index. With 0 it does not block. */
  readonly index: number;
  /** 0 means the agent's default. */
  readonly waitMs: number;
}

export const LINEARIZABLE: ReadOptions = {
  consistency: 'leader',
  maxStaleMs: Infinity,
  isLocal: false,
  cached: false,
  index: 0,
  waitMs: 0,
};
export const LOCAL: ReadOptions = { ...LINEARIZABLE, consistency: 'stale', isLocal: true };
