import type { Contradictions } from './contradictions';
import { keyOfRow, keyOfValue, type ShownRow } from './shown';

/** The fields of a row that have changed. */
export type RowChange = Pick<ShownRow, 'address' | 'port' | 'tags' | 'status'>;

/** Takes the rows of each instance or node in a response. Returns the change of each row, or undefined for an item that must go. */
export type ChangesOf = (items: readonly (readonly ShownRow[])[]) => readonly (readonly RowChange[] | undefined)[];

/**
 * Brings a selection up to date without the definition of its query. An instance goes if it has turned critical, or has lost a tag that
 * the query may demand, because all its instances had it.
 */
export const changesBy =
  ({ values, members }: Contradictions, isSelection: boolean): ChangesOf =>
  (items) => {
    const [first = [], ...others] = items.map((rows) => rows.flatMap(({ tags }) => tags ?? []));
    const demanded = first.filter((tag) => others.every((tags) => tags.includes(tag)));
    const deselects = ({ status, tags }: RowChange): boolean =>
      status === 'critical' || (tags != null && demanded.some((tag) => !tags.includes(tag)));
    return items.map((rows) => {
      const changes = rows.map((row) => changeOf(row, values.get(keyOfValue(row))));
      return rows.some((row) => members.has(keyOfRow(row))) || (isSelection && changes.some(deselects))
        ? undefined
        : changes;
    });
  };

function changeOf({ service, checkId }: ShownRow, value: string | undefined): RowChange {
  if (value === undefined) return {};
  if (!service) return checkId ? { status: value } : { address: value };
  const [address, port, tags] = JSON.parse(value) as [string, number, readonly string[]];
  return { address, port, tags };
}
