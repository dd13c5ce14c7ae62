import { canReadImports, type Grant } from '@tribune/acl';
import { EXPORT_KINDS, isExportedTo, samenessMembers } from '@tribune/config-entry/stored-entries';
import { importedTables, unknownImports } from '@tribune/federation';
import { movedTo } from '@tribune/model';
import { latestEntryIndex, type Indexed, type ReadTables } from '@tribune/state-store';
import { inPartition, isQualified, tenantOf, type StoredName } from '@tribune/tenancy';
import { EXPORT_WATCHES, tablesWith } from './imports';

/** A member of a sameness group, with the stored name that the service has there. */
export interface GroupPlace {
  readonly service: StoredName;
  /** It is '' for a partition of this cluster. */
  readonly peer: string;
}

export interface ReadablePlace extends GroupPlace {
  readonly tables: ReadTables;
  /** The peer's instances are unknown for this reason. */
  readonly failure?: Error | undefined;
}

/** Call this when no place has instances. It throws if one of them may have some. */
export function requireKnown(places: readonly ReadablePlace[]): void {
  for (const { failure } of places) if (failure) throw failure;
}

export const NO_GROUP = 'Sameness Group not found';
const NOT_DEFAULT = 'Sameness Group must have DefaultForFailover set to true in order to use this endpoint';

/** A name with the marker would mean the group of another partition. */
const groupIn: typeof samenessMembers = (tables, partition, group) =>
  isQualified(group) ? undefined : samenessMembers(tables, partition, group);

/** Returns the members in the order of failover, without the partitions that do not export the service to the group's own. */
export function groupPlaces(tables: ReadTables, service: StoredName, group: string): readonly GroupPlace[] | undefined {
  const own = tenantOf(service).partition;
  return groupIn(tables, own, group)?.members.flatMap(({ partition, peer }) => {
    if (peer !== undefined) return [{ service, peer }];
    const there = movedTo(partition, service);
    return isExportedTo(tables, there, own) ? [{ service: there, peer: '' }] : [];
  });
}

/** Returns where health queries and DNS look for a service, as far as the token may read there, or why the group cannot be used. */
export function failoverPlaces(
  tables: ReadTables,
  grant: Grant,
  service: StoredName,
  group: string,
): Indexed<readonly ReadablePlace[]> | string {
  const { partition, namespace } = tenantOf(service);
  const known = groupIn(tables, partition, group);
  if (!known?.isDefaultForFailover) return known ? NOT_DEFAULT : NO_GROUP;
  const readsPeers = canReadImports(grant.authorizer, partition, namespace);
  const places = groupPlaces(tables, service, group)!
    .filter(({ peer }) => peer === '' || readsPeers)
    .map((place) => ({
      ...place,
      failure: place.peer === '' ? undefined : unknownImports(tables, inPartition(partition, place.peer)),
      ...(place.peer === ''
        ? { tables: tablesWith(place.service, tables, grant), index: 0, watch: [] }
        : importedTables(tables, inPartition(partition, place.peer), service)),
    }));
  return {
    index: Math.max(latestEntryIndex(tables, EXPORT_KINDS), ...places.map(({ index }) => index)),
    watch: [...EXPORT_WATCHES, ...places.flatMap(({ watch }) => watch)],
    value: places,
  };
}
