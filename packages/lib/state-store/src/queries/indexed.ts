import type { StoredName } from '@tribune/tenancy';
import { connectIndexName, EXTINCTION_INDEX, serviceIndexName } from '../tables/indexes';
import type { ReadTables } from '../tables/tables';
import type { TableName } from '../view/delta';
import type { Indexed, WatchKey } from '../view/view';

/** For clients index 0 means "do not block", so no answer has it. */
export function indexed<T>(index: number, value: T, watch: readonly WatchKey[]): Indexed<T> {
  return { index: index < 1 ? 1 : index, value, watch };
}

export function maxIndex(tables: ReadTables, ...names: readonly TableName[]): number {
  let max = 0;
  for (const name of names) max = Math.max(max, tables.indexes.get(name));
  return max;
}

/**
 * The blocking index of a service. With instances it is the index of the service, so that other services do not change
 * it. Without instances it is the last extinction: it changes once when the service disappears.
 */
export function serviceIndex(
  tables: ReadTables,
  name: StoredName,
  { connect, checks }: { readonly connect: boolean; readonly checks: boolean },
): number {
  const exists = connect ? tables.services.hasConnectFor(name) : tables.services.hasNamed(name);
  const own = exists
    ? tables.indexes.get(connect ? connectIndexName(name) : serviceIndexName(name))
    : extinction(tables);
  if (own > 0) return own;
  return checks ? maxIndex(tables, 'nodes', 'services', 'checks') : maxIndex(tables, 'nodes', 'services');
}

function extinction(tables: ReadTables): number {
  return tables.indexes.get(EXTINCTION_INDEX);
}
