import type { KvEntry } from '@tribune/model';
import { sameRow } from '../commands/same-row';
import type { ReadTable } from '../tables/table';
import type { Tables } from '../tables/tables';
import type { Delta } from '../view/delta';

/**
 * Stores a row of a state that is built beside another. Both are in memory until the end, so they share the rows that are equal.
 * Returns whether this one is shared.
 */
export function putShared(tables: Tables, delta: Delta, other: Tables): boolean {
  const known = equalRowIn(other.table(delta.table), delta.row);
  tables.table(delta.table).put(known ?? withSharedTags(tables, delta));
  return known !== undefined;
}

/** Returns the stored row that a second state can use in place of this one. */
export function equalRowIn<Row extends object>(table: ReadTable<Row>, row: Row): Row | undefined {
  const known = table.size > 0 ? table.find(row) : undefined;
  return known && isEqual(known, row) ? known : undefined;
}

function withSharedTags(tables: Tables, delta: Delta): Delta['row'] {
  if (delta.table !== 'checks' || !delta.row.serviceTags?.length) return delta.row;
  // A check shared the tags of its instance when it was written, and the memory guard has counted them once.
  const { tags = null } = tables.services.get(delta.row.node, delta.row.serviceId) ?? {};
  return sameRow({ tags }, { tags: delta.row.serviceTags }) ? { ...delta.row, serviceTags: tags } : delta.row;
}

function isEqual(a: object, b: object): boolean {
  const [one, other] = [a, b] as [Partial<KvEntry>, Partial<KvEntry>];
  return one.createIndex === other.createIndex && one.modifyIndex === other.modifyIndex && sameRow(a, b);
}
