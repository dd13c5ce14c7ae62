import type { Problem } from '../api/problem';

/** What tabs tell the {@link Hub}. */
export type FromTab =
  | {
      readonly type: 'follow';
      readonly secret: string;
      readonly datacenter: string;
      /** The parameters that name the partition and the namespace. */
      readonly tenant: Readonly<Record<string, string>>;
      readonly topics: readonly string[];
    }
  | { readonly type: 'alive' }
  | { readonly type: 'leave' };

/** What it tells them. */
export type ToTab =
  | RowsMessage
  | { readonly type: 'beat'; readonly revision: number; readonly atMs: number }
  | { readonly type: 'trouble'; readonly problem: Problem };

/** All rows of a topic, or those that have changed. */
export interface RowsMessage {
  readonly type: 'rows';
  readonly topic: string;
  /** Rows that are not in it, or in those that belong to it, are gone. */
  readonly isWhole: boolean;
  /** The next message about this topic belongs to it. */
  readonly hasMore: boolean;
  /** {@link ChangedRows} as JSON: a text reaches a tab in a fraction of the time that its objects take. */
  readonly text: string;
}

export interface ChangedRows {
  readonly Rows: readonly unknown[];
  /** Their keys, or what {@link rowKey} makes a key of. */
  readonly Removed?: readonly unknown[];
}

/** What every tab follows. */
export const LISTS = ['services', 'nodes'] as const;
