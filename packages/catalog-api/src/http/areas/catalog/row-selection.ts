import type { Locality } from '@tribune/model';
import { chain } from '@tribune/pipeline';
import type { ReadTables } from '@tribune/state-store';
import type { StoredName, Tenancy } from '@tribune/tenancy';
import type { Content } from '../../answers/content';
import type { RowMemo } from '../../answers/row-memo';
import type { RowFilter } from '../../../core/queries/filter/row-filter';
import { sortNear, nearestFirst } from '../../../core/catalog/near';

/** Filter and sort order of a list query. */
export interface RowSelection extends Tenancy {
  readonly filter: RowFilter | undefined;
  /** `?near=`: name of the node from which distances are measured; '' for no sorting. */
  readonly near: StoredName;
  /** `?locality=`: the place whose instances come first; null for no sorting. */
  readonly locality: Locality | null;
  /** `?merge-central-config` */
  readonly isMerged: boolean;
}

/** How one kind of row is filtered, sorted and encoded. */
export interface RowForm<T> {
  readonly json: RowMemo<T>;
  readonly nodeOf: (row: T) => StoredName;
  /** Of instances. */
  readonly placeOf?: (row: T) => Locality | null;
}

export function selectRows<T>(
  tables: ReadTables,
  rows: readonly T[],
  { filter, near, locality, hasTenants }: RowSelection,
  { json, nodeOf, placeOf }: RowForm<T>,
): Content {
  const list = (selected: readonly T[]): Content => ({
    kind: 'list',
    rows: placeOf ? nearestFirst(selected, locality, placeOf) : selected,
    encode: json.encoder(hasTenants),
  });
  if (!filter && near === '') return list(rows);
  return {
    kind: 'deferred',
    make: (run) =>
      chain(filter ? filter.select(rows, json.toJson, run) : rows, (kept) =>
        chain(sortNear(run, tables, near, kept, nodeOf), list),
      ),
  };
}
