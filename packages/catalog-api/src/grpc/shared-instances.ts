import { importerOf, type Grant } from '@tribune/acl';
import { EXPORT_KINDS, isExportedTo } from '@tribune/config-entry/stored-entries';
import { isAnswered, partitionOfName, type CheckServiceNode } from '@tribune/model';
import { ApiError, type InstanceKey, type InstancesQuery } from '@tribune/protocol';
import { changesEntry, type ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { instanceProjection } from '../core/watch/projections/instances';
import { watchedBy, type Projection } from '../core/watch/projections/projection';
import { EXPORT_TOPICS, EXPORT_WATCHES, isImported, mayImport, tablesWith } from '../core/catalog/imports';
import { instancesOf } from '../core/catalog/instances';
import { failoverPlaces, requireKnown, type ReadablePlace } from '../core/catalog/sameness';

/** Finds the instances of a service that may be of another partition, or of the first healthy member of a sameness group. */
export function sharedInstances(tables: ReadTables, grant: Grant, query: InstancesQuery): readonly CheckServiceNode[] {
  const { exportedTo, passingOnly = false } = query;
  const isUsable = ({ service, peer }: ReadablePlace): boolean =>
    exportedTo === undefined ||
    (peer === '' ? isExportedTo(tables, service, exportedTo) : partitionOfName(service) === exportedTo);
  let unhealthy: readonly CheckServiceNode[] = [];
  const places = placesOf(tables, grant, query).filter(isUsable);
  for (const place of places) {
    const found = instancesOf(place.tables, place.service, query);
    if (found.some((instance) => isAnswered(instance, passingOnly))) return found;
    if (unhealthy.length === 0) unhealthy = found;
  }
  if (unhealthy.length === 0) requireKnown(places);
  return unhealthy;
}

function placesOf(
  tables: ReadTables,
  grant: Grant,
  { service, samenessGroup }: InstancesQuery,
): readonly ReadablePlace[] {
  if (samenessGroup === undefined) return [{ service, peer: '', tables: tablesWith(service, tables, grant) }];
  const places = failoverPlaces(tables, grant, service, samenessGroup);
  if (typeof places === 'string') throw new ApiError({ code: 'NOT_FOUND' }, places);
  return places.value;
}

/** Projects the instances of a service for a token that may import it. Watchers get a snapshot when the exports change. */
export function importProjection(
  service: StoredName,
  connect: boolean,
  grant: Grant,
): Projection<CheckServiceNode, InstanceKey> {
  const own = instanceProjection(service, connect, grant.authorizer);
  if (!mayImport(grant, service)) return own;
  const whole = instanceProjection(service, connect, importerOf(grant.authorizer));
  const current = (tables: ReadTables) => (isImported(tables, grant, service) ? whole : own);
  return {
    topics: [...own.topics, ...EXPORT_TOPICS],
    watch: (tables) => [...watchedBy(own, tables), ...EXPORT_WATCHES],
    bytesOf: (instance) => own.bytesOf(instance),
    items: (tables) => current(tables).items(tables),
    changes: (tables, revisions) => current(tables).changes(tables, revisions),
    needsSnapshot: (tables, revisions) =>
      revisions.some(({ deltas }) =>
        deltas.some((delta) => changesEntry(delta, ({ kind }) => EXPORT_KINDS.includes(kind))),
      ) ||
      (current(tables).needsSnapshot?.(tables, revisions) ?? false),
  };
}
