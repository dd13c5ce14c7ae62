import type { KvEntry } from '@tribune/model';
import { sameRow } from '../commands/same-row';
import type { Tables } from '../tables/tables';
import type { Delta } from '../view/delta';

/**
 * Stores a row of a state that is built beside another. Both are in memory until the end, so they share the rows that are equal.
 * Returns whether this one is shared.
 */
export function putShared(tables: Tables, delta: Delta, other: Tables): boolean {
  const table = other.table(delta.table);
  const known = table.size > 0 ? table.find(delta.row) : undefined;
  const isShared = known !== undefined && isEqual(known, delta.row);
  tables.table(delta.table).put(isShared ? known : withSharedTags(tables, delta));
  return isShared;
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
