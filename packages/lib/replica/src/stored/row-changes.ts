import { Conditions } from './conditions';
import type { Contradictions } from './contradictions';
import { keyOfRow } from './shown';
import { fieldsIn, isCheck, keyOfValue, type Details, type ShownRow, type Value } from './values';

/** The newest fields of a row that has changed. A check that is gone has an empty status. */
export type RowChange = Details & Pick<ShownRow, 'address' | 'port' | 'tags' | 'status'>;

/**
 * Takes the rows of each instance or node in a response, and the conditions by which they were selected. Returns the change of each row,
 * or undefined for an item that must go. Returns no list if none of a selection is left, since only a server can tell that it has no others.
 */
export type ChangesOf = (
  items: readonly (readonly ShownRow[])[],
  conditions?: string,
) => readonly (readonly RowChange[] | undefined)[] | undefined;

/** Brings a response up to date. */
export const changesBy =
  ({ values, statuses, members }: Contradictions): ChangesOf =>
  (items, encoded) => {
    const changed = (row: ShownRow): RowChange => changeIn(values, row);
    const present = items.filter((rows) => !rows.some((row) => members.has(keyOfRow(row))));
    const conditions = encoded === undefined ? undefined : new Conditions(encoded);
    const left = new Set(conditions?.select(present, changed, (row) => statuses.get(keyOfRow(row))) ?? present);
    if (conditions && left.size === 0) return undefined;
    return items.map((rows) => (left.has(rows) ? rows.map(changed) : undefined));
  };

export function changeIn(values: ReadonlyMap<string, Value>, row: ShownRow): RowChange {
  const value = values.get(keyOfValue(row));
  return !value ? {} : isCheck(value) ? { status: value[1] } : fieldsIn(value);
}
