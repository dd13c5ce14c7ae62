import type { Contradictions } from './contradictions';
import { keyOfRow, keyOfValue, type ShownRow } from './shown';

/** The fields of a row that have changed. */
export type RowChange = Pick<ShownRow, 'address' | 'port' | 'tags' | 'status'>;

/** Takes the rows of each instance or node in a response. Returns the change of each row, or undefined for an item that must go. */
export type ChangesOf = (items: readonly (readonly ShownRow[])[]) => readonly (readonly RowChange[] | undefined)[];

/**
 * Brings a response up to date. A selection loses the instances that have turned critical. Its query's definition is not known, but may
 * demand a tag that all instances had, so those that have lost one go, too, unless that leaves none.
 */
export const changesBy =
  ({ values, members }: Contradictions, isSelection: boolean): ChangesOf =>
  (items) => {
    const left = items.map((rows) => {
      const changes = rows.map((row) => changeOf(row, values.get(keyOfValue(row))));
      const hasFailed = isSelection && changes.some(({ status }) => status === 'critical');
      return hasFailed || rows.some((row) => members.has(keyOfRow(row))) ? undefined : changes;
    });
    const [first = [], ...others] = items.map((rows) => rows.flatMap(({ tags }) => tags ?? []));
    const demanded = first.filter((tag) => isSelection && others.every((tags) => tags.includes(tag)));
    const hasTags = ({ tags }: RowChange): boolean => !tags || demanded.every((tag) => tags.includes(tag));
    const tagged = left.map((changes) => (changes?.every(hasTags) ? changes : undefined));
    return tagged.some(Boolean) ? tagged : left;
  };

function changeOf({ service, checkId }: ShownRow, value: string | undefined): RowChange {
  if (value === undefined) return {};
  if (!service) return checkId ? { status: value } : { address: value };
  const [address, port, tags] = JSON.parse(value) as [string, number, readonly string[]];
  return { address, port, tags };
}
