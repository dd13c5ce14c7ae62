import type { Contradictions } from './contradictions';
import { Conditions } from './conditions';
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
    const conditions = encoded === undefined ? undefined : new Conditions(encoded);
    const left = items.map((rows) => {
      const changes = rows.map((row) => changeOf(row, values.get(keyOfValue(row))));
      const stays = (row: ShownRow, at: number): boolean =>
        !members.has(keyOfRow(row)) && conditions?.allow(row, changes[at]!) !== false;
      return rows.every(stays) ? changes : undefined;
    });
    if (!conditions || left.some(Boolean)) return left;
    return conditions.areAll && members.isSubsetOf(new Set(items.flat().map(keyOfRow))) ? left : undefined;
  };

function changeOf({ service, checkId }: ShownRow, value: string | undefined): RowChange {
  if (value === undefined) return {};
  if (!service) return checkId ? { status: value } : { address: value };
  const [address, port, tags] = JSON.parse(value) as [string, number, readonly string[]];
  return { address, port, tags };
}
