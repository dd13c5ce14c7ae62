import { quoteGo } from '@tribune/http-api';
import type { Requester } from '@tribune/replica';
import type { ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { HistoryError } from '../../../core/history/history-error';
import type { Moment, PastTable, RowSubject } from '../../../core/history/past-table';
import type { RowHistory } from '../../../core/history/row-history';
import type { Reader } from '../../../core/history/row-journal';
import type { ChangedRow, RowsSince } from '../../../core/history/rows-since';

/** What a row is to become again. */
export interface PastRow<T extends PastTable> extends Pick<ChangedRow<T>, 'entry' | 'isKnown'> {
  /** It was written again after the change that is undone. */
  readonly isChangedSince?: boolean;
}

/** A moment to go back to, or a revision whose changes alone are taken back. */
export type RestoreAim = Moment | { readonly undo: number | 'last' };

/** Gets each row while the journal is still being read, and ends that by throwing. It is not known yet whether the row has changed again. */
export type FoundTarget<T extends PastTable> = (
  name: StoredName,
  row: PastRow<T>,
  tables: ReadTables,
  undone?: number,
) => void;

/** What rows are to become again. Those that have not changed since are not here. */
export class RestoreTarget<T extends PastTable> {
  private constructor(
    readonly revision: number,
    readonly rows: ReadonlyMap<StoredName, PastRow<T>>,
    /** The newest change below the prefix since that revision; 0: none. */
    readonly lastChange: number,
    readonly reason: string,
  ) {}

  /** Without a message of the user, the history says where the value has come from. */
  by({ token, origin }: Requester): Requester {
    return { token, origin: { ...origin, message: origin.message || this.reason } };
  }

  static async find<T extends PastTable>(
    history: RowHistory<T>,
    given: RowSubject,
    aim: RestoreAim,
    reader: Reader,
    found?: FoundTarget<T>,
  ): Promise<RestoreTarget<T>> {
    const subject = { name: given.name, isPrefix: given.isPrefix };
    if ('undo' in aim) {
      const undone = aim.undo === 'last' ? await history.lastChange(subject, reader) : aim.undo;
      const since = await history.since(subject, { revision: undone - 1 }, reader, (name, row, tables) => {
        if (row.firstChange === undone) found?.(name, row, tables, undone);
      });
      return new RestoreTarget(
        since.revision,
        undoing(subject, undone, since),
        newest(since.changed.values()),
        `undo of revision ${undone}`,
      );
    }
    const since = await history.since(subject, aim, reader, found);
    if (!subject.isPrefix && !isThere(history, subject.name, since)) throw wasNotThere(subject.name, since.revision);
    return new RestoreTarget(
      since.revision,
      since.changed,
      newest(since.changed.values()),
      `restored to revision ${since.revision}`,
    );
  }
}

function undoing<T extends PastTable>(
  { name, isPrefix }: RowSubject,
  undone: number,
  { changed }: RowsSince<T>,
): ReadonlyMap<StoredName, PastRow<T>> {
  const keys = new Map<StoredName, PastRow<T>>();
  for (const [key, { entry, isKnown, firstChange, lastChange }] of changed)
    if (firstChange === undone) keys.set(key, { entry, isKnown, isChangedSince: lastChange > undone });
  if (keys.size > 0) return keys;
  const what = isPrefix ? `no key below ${quoteGo(name)}` : `not ${quoteGo(name)}`;
  throw new HistoryError({ code: 'NO_SUCH_REVISION' }, `revision ${undone} has changed ${what}`);
}

/** To restore one row never deletes it: whoever names the revision of its deletion wants it back. */
function isThere<T extends PastTable>(history: RowHistory<T>, name: StoredName, since: RowsSince<T>): boolean {
  return since.changed.get(name)?.isKnown === false || history.entryIn(since, name) !== undefined;
}

const wasNotThere = (name: string, revision: number): HistoryError =>
  new HistoryError(
    { code: 'NO_SUCH_REVISION' },
    `${quoteGo(name)} did not exist at revision ${revision}. Choose an earlier one.`,
  );

function newest(changed: Iterable<{ readonly lastChange: number }>): number {
  let revision = 0;
  for (const { lastChange } of changed) revision = Math.max(revision, lastChange);
  return revision;
}
