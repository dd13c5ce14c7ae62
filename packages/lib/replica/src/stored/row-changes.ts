import { Conditions } from './conditions';
import type { Contradictions } from './contradictions';
import { keyOfRow, keyOfValue, type ShownRow } from './shown';

/** The fields of a row that have changed. A check that is gone has an empty status. */
export type RowChange = Pick<ShownRow, 'address' | 'port' | 'tags' | 'status'>;

/**
 * Takes the rows of each instance or node in a response, and the conditions by which they were selected. Returns the change of each row,
 * or undefined for an item that must go. Returns no list if none is left, and others may have taken their place.
 */
export type ChangesOf = (
  items: readonly (readonly ShownRow[])[],
  conditions?: string,
) => readonly (readonly RowChange[] | undefined)[] | undefined;

/** Brings a response up to date. */
export const changesBy =
  ({ values, members }: Contradictions): ChangesOf =>
  (items, encoded) => {
    const changed = (row: ShownRow): RowChange => changeOf(row, values.get(keyOfValue(row)));
    const present = items.filter((rows) => !rows.some((row) => members.has(keyOfRow(row))));
    const conditions = encoded === undefined ? undefined : new Conditions(encoded);
    const left = new Set(conditions?.select(present, changed, (row) => values.get(keyOfRow(row))) ?? present);
    const hasOthers = (): boolean => !members.isSubsetOf(new Set(items.flat().map(keyOfRow)));
    if (conditions && left.size === 0 && (!conditions.areAll || hasOthers())) return undefined;
    return items.map((rows) => (left.has(rows) ? rows.map(changed) : undefined));
  };

function changeOf({ service, checkId }: ShownRow, value: string | undefined): RowChange {
  if (value === undefined) return {};
  if (!service) return checkId ? { status: value } : { address: value };
  const [address, port, tags] = JSON.parse(value) as [string, number, readonly string[]];
  return { address, port, tags };
}
