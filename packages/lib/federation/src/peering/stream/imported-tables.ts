import { PEER_EXPORTS } from '@tribune/model';
import { isNameIn, latestEntryIndex, Tables, type ReadTables, type WatchKey } from '@tribune/state-store';
import { DEFAULT_TENANT, type StoredName, type Tenant } from '@tribune/tenancy';
import { storedSidecarOf } from './imports';
import { importedInstances, importedNames, instancesKind } from './imported-rows';

/** What a peer exports, as tables of its own: the queries for the catalog can be asked. */
export interface ImportedTables {
  readonly tables: ReadTables;
  readonly index: number;
  readonly watch: readonly WatchKey[];
}

/** Of one service with its proxies, or of all in a tenant. */
export function importedTables(
  tables: ReadTables,
  peer: StoredName,
  wanted: StoredName | Tenant = DEFAULT_TENANT,
): ImportedTables {
  const names =
    typeof wanted === 'string'
      ? [wanted]
      : (importedNames(tables, peer) ?? []).filter((name) => isNameIn(tables, wanted, name));
  const found = new Tables();
  const services = names.flatMap((name) => [name, storedSidecarOf(name)]);
  for (const { node, service: instance, checks } of services.flatMap((name) => importedInstances(tables, peer, name))) {
    found.nodes.put(node);
    found.services.put(instance);
    for (const check of checks) found.checks.put(check);
  }
  const kinds = [
    ...services.map((name) => instancesKind(peer, name)),
    ...(typeof wanted === 'string' ? [] : [PEER_EXPORTS]),
  ];
  return { tables: found, index: latestEntryIndex(tables, kinds), watch: kinds.map((kind) => `entries/${kind}`) };
}
