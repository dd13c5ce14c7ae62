import type { Problem } from '../api/problem';

/** With which token a tab asks, and about what. */
export interface Sender {
  readonly secret: string;
  /** The parameters that name the datacenter, the partition and the namespace. */
  readonly place: Readonly<Record<string, string>>;
}

/** What tabs tell the {@link Hub}. */
export type FromTab = FollowMessage | { readonly type: 'hurry' } | { readonly type: 'leave' };

/** A tab repeats it each minute, as a sign of life. */
export interface FollowMessage {
  readonly type: 'follow';
  /** Tabs with the same sender have the same name for it. */
  readonly name: string;
  readonly sender: Sender;
  readonly topics: readonly string[];
  /** When the user last turned to this tab; 0 while it is hidden. */
  readonly attendedMs: number;
}

/** What it tells them. A message can arrive after the tab has changed its sender, so it has the name of that. */
export type ToTab = (RowsMessage | StateMessage) & { readonly name: string };

/** How current the rows are. */
export interface StateMessage {
  readonly type: 'state';
  /** Undefined until the agent has named it. Revisions and rows count only within one history. */
  readonly history: string | undefined;
  readonly revision: number;
  /** When all topics were last known to be current. */
  readonly currentMs: number;
  /** Why the last request has failed. */
  readonly problem: Problem | undefined;
}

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
