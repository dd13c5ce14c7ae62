import type { JournalKind } from '@tribune/http-api';
import type { StoredName, Tenant } from '@tribune/tenancy';
/**
 * `journal.v1`: the changes of the replicated state, which every server keeps on disk for some days. There are two
 * implementations: the server's own object (same process) and `connectJournal` (gRPC, port 8300).
 */

/** Who made a change. Fields that do not apply are ''. */
export interface Author {
  /** Accessor and description of the access token. */
  readonly accessor: string;
  readonly description: string;
  /** The agent that took the request; for the servers' own duties, the leader. */
  readonly node: string;
  /**
   * IP address of the client, `unix` for a Unix socket; '' if the agent itself made the change (a check, anti-entropy,
   * a duty of the leader).
   */
  readonly address: string;
}

/** What the leader adds to each command that it writes to the log. */
export interface Stamp {
  /** Milliseconds since the Unix epoch. */
  readonly timeMs: number;
  readonly author: Author;
  /** The reason that the user gave (`?message=`); '' for none. */
  readonly message: string;
}

export interface JournalEntry extends Stamp {
  readonly revision: number;
  /** The place among the changes of this revision, from 0. */
  readonly position: number;
  readonly kind: JournalKind;
  /** The row before and after, encoded by state-store (`encodeChange`). */
  readonly change: Uint8Array;
  /** The values of this key are left empty, because the token may not read those of that time. @default false */
  readonly lacksValues?: boolean;
}

/** `service` includes the instances' checks; `node` everything on the node; names are case-insensitive there. */
export type JournalSubject =
  | { readonly of: 'key' | 'keyPrefix' | 'service' | 'node'; readonly name: StoredName }
  /** An entry, such as a policy or a config entry, by state-store's kind and name. */
  | { readonly of: 'entry'; readonly kind: string; readonly name: StoredName };

/** All given conditions apply. */
export interface JournalQuery {
  readonly subject?: JournalSubject;
  readonly kinds?: readonly JournalKind[];
  /** The namespace can be `*`. Nodes and their own checks belong to every namespace of their partition. */
  readonly tenant?: Tenant | undefined;
  /** Also the changes of namespaces and partitions that were deleted. It needs a token without limits. */
  readonly includesDeleted?: boolean;
  /** Part of the accessor, description, node or address, whatever the case. */
  readonly author?: string;
  /** Exclusive. */
  readonly afterRevision?: number;
  /** Inclusive. A server that has not applied it yet waits for it. */
  readonly throughRevision?: number;
  /** Inclusive. */
  readonly sinceMs?: number;
  readonly untilMs?: number;
  readonly order: 'newestFirst' | 'oldestFirst';
  /** At most 1,000. */
  readonly limit: number;
  /** `next` of the page before. */
  readonly cursor?: string;
}

export interface JournalPage {
  readonly entries: readonly JournalEntry[];
  /** Absent after the last page. A page can have fewer entries than `limit`, even none, when the search took long. */
  readonly next?: string;
  /** Everything after this revision is here, except versions that were removed for their number. */
  readonly completeAfter: number;
  readonly completeAfterMs: number;
  /** With `includesDeleted`, if a full journal has removed later changes of its largest shares than of the others. */
  readonly shares?: {
    /** This holds for all shares that were not trimmed. */
    readonly completeAfter: number;
    readonly trimmed: Readonly<Record<string, number>>;
  };
}

export interface JournalApi {
  /**
   * Includes every change that this server had applied at the time of the call. Only what the token may read. Throws
   * `unavailable` where the journal is off, or not readable.
   */
  read(query: JournalQuery, token?: string, signal?: AbortSignal): Promise<JournalPage>;
}

export { JOURNAL_KINDS, type JournalKind } from '@tribune/http-api';
