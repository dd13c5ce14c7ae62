import { EXPORT_KINDS } from '@tribune/config-entry/stored-entries';
import { hasWildcard, namedExports } from '@tribune/federation';
import type { ReadTables, WatchKey } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { meshServicesIn } from '../../../core/catalog/mesh-services';
import type { QueryRun } from '../../../core/queries/query-run';

/** Returns what is exported to a peer. The tables must not change. */
export async function exportsTo(peer: StoredName, tables: ReadTables, run: QueryRun): Promise<readonly StoredName[]> {
  const registered = (await meshServicesIn(run, tables)).map(({ name }) => name);
  return namedExports(tables, peer, registered);
}

/** The services that a wildcard export stands for. It reads one instance of each service, so it is quick enough for a list of peerings. */
export function wildcardServices(tables: ReadTables, partition: string): readonly StoredName[] {
  if (!hasWildcard(tables, partition)) return [];
  const names: StoredName[] = [];
  for (let after: StoredName | undefined; ;) {
    const [first] = tables.services.byName(after);
    if (!first) return names;
    if (first.kind === '') names.push(first.service);
    after = first.service;
  }
}

/** The exports that a peering shows change with these rows. */
export const exportWatches = (tables: ReadTables, partition: string): readonly WatchKey[] => [
  ...EXPORT_KINDS.map((kind) => `entries/${kind}`),
  ...(hasWildcard(tables, partition) ? ['services'] : []),
];
