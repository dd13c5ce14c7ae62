import { roundTrip } from '@tribune/federation';
import { chain } from '@tribune/pipeline';
import type { CoordinateRow, ReadTables, WatchKey } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { distanceBetween, levelsOf, type Locality } from '@tribune/model';
import type { QueryRun } from '../queries/query-run';

/**
 * Orders rows by estimated round-trip time from a node (`?near=`). Nodes without a coordinate come last, in the order
 * they had. An unknown node leaves the order unchanged, as in Consul.
 */
export function sortNear<T>(
  run: QueryRun,
  tables: ReadTables,
  near: StoredName,
  rows: readonly T[],
  nodeOf: (row: T) => StoredName,
): readonly T[] | Promise<readonly T[]> {
  if (near === '' || rows.length < 2) return rows;
  const from = tables.coordinates.ofNode(near);
  if (from.length === 0) return rows;
  const atDistance = new Map<number, T[]>();
  const measured = run.each(rows, (row) => {
    const seconds = secondsTo(tables, from, nodeOf(row));
    const others = atDistance.get(seconds);
    if (others) others.push(row);
    else atDistance.set(seconds, [row]);
  });
  // Sorting a typed array of distances is several times faster than sorting the rows.
  return chain(measured, () => [...Float64Array.from(atDistance.keys()).sort()].flatMap((at) => atDistance.get(at)!));
}

/** Adds the coordinates to the watched tables. A coordinate update does not wake blocking queries: it changes no index. */
export function watchNear(near: string, watch: readonly WatchKey[]): readonly WatchKey[] {
  return near === '' ? watch : [...watch, 'coordinates'];
}

function secondsTo(tables: ReadTables, from: readonly CoordinateRow[], node: StoredName): number {
  const to = tables.coordinates.ofNode(node);
  // Client agents are in one network segment. Who is in several is a server, and in all.
  const { segment = '' } = [to, from].find(({ length }) => length === 1)?.[0] ?? {};
  const [a, b] = [from, to].map((rows) => rows.find((row) => row.segment === segment));
  return a && b ? roundTrip(a, b) : Infinity;
}

/** Rows at the same distance keep their order. */
export const nearestFirst = <T>(
  rows: readonly T[],
  own: Locality | null,
  placeOf: (row: T) => Locality | null,
): readonly T[] =>
  own ? levelsOf(rows, (row) => distanceBetween(own, placeOf(row))).flatMap(({ members }) => members) : rows;
