import { VisibleTables, type Authorizer } from '@tribune/acl';
import type { JournalQuery, Topic } from '@tribune/protocol';
import type { Delta, ReadTables, WatchKey } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { Change } from '../change-log';
import type { RevisionChanges } from '../recent-changes';

/**
 * A part of the state that can be watched, as a token may read it. Pure: the same revisions give the same changes on every
 * server.
 */
export interface Projection<Item, Key> {
  /** Topics that a partial view must have for it. */
  readonly topics: readonly Topic[];
  /** It can only change when one of these does. They can depend on the state. */
  readonly watch: readonly WatchKey[] | ((tables: ReadTables) => readonly WatchKey[]);
  /** Where the journal has its changes, if each of them is enough by itself. */
  readonly past?: Pick<JournalQuery, 'kinds' | 'subject'>;
  /** Estimated memory. */
  bytesOf(item: Item): number;
  items(tables: ReadTables): readonly Item[];
  /** Whether `changes` cannot tell what these revisions did, so that watchers get a snapshot. @default never */
  needsSnapshot?(tables: ReadTables, revisions: readonly RevisionChanges[]): boolean;
  /** What each revision has changed; nothing for most. `tables` is the state after the last one. */
  changes(tables: ReadTables, revisions: readonly RevisionChanges[]): Iterable<Change<Item, Key>>;
}

export const watchedBy = (
  { watch }: Pick<Projection<unknown, unknown>, 'watch'>,
  tables: ReadTables,
): readonly WatchKey[] => (typeof watch === 'function' ? watch(tables) : watch);

/** Estimated memory of a row of the catalog. Bytes. */
export const ROW_BYTES = 512;

export const visibleTo = (rules: Authorizer, tables: ReadTables): ReadTables =>
  rules.isUnlimited ? tables : new VisibleTables(tables, rules);

/** Rows by key; undefined: deleted. If a revision changes a row several times, the last change counts. */
export type ChangedRows<Row, Key> = Map<Key, Row | undefined>;

/** Changes whose items are rows of a table. */
export function* rowChanges<Row, Key = StoredName>(
  revisions: readonly RevisionChanges[],
  collect: (delta: Delta, changed: ChangedRows<Row, Key>) => void,
): Generator<Change<Row, Key>> {
  for (const { revision, deltas } of revisions) {
    const changed: ChangedRows<Row, Key> = new Map();
    for (const delta of deltas) collect(delta, changed);
    if (changed.size === 0) continue;
    const upserts = [...changed.values()].filter((row) => row !== undefined);
    const removals = [...changed].filter(([, row]) => row === undefined).map(([key]) => key);
    yield { revision, upserts, removals };
  }
}
