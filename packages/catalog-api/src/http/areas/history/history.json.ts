import type { Change, Rows } from '@tribune/state-store';
import { entryJson, timeJson } from '../journal/entry.json';
import type { PastTable } from '../../../core/history/past-table';
import type { RowVersions } from '../../../core/history/row-history';
import { entryAfter } from '../../../core/history/row-version';

/** What was changed, then with `print` what the row was afterwards; nothing of it if the row was deleted. */
export const historyJson = <T extends PastTable>(
  { versions, steps, next, completeAfterMs }: RowVersions<T>,
  print: (row: Rows[T], hasTenants: boolean) => object,
  hasTenants: boolean,
): object => ({
  Versions: versions.map((version) => {
    const row = entryAfter(version);
    return { ...entryJson(version, version.change as Change, hasTenants), ...(row && print(row, hasTenants)) };
  }),
  Steps: steps.length === 0 ? undefined : steps.map((step) => entryJson(step, step.change, hasTenants)),
  Next: next,
  CompleteSince: timeJson(completeAfterMs),
});
