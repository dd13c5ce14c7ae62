import { CHANGE_TIMES } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { Side } from './merge';

/** When a key was last changed or deleted, on the wall clock. Both are the same if the leader's time of the change is stored. */
export interface ChangeTime {
  readonly earliestMs: number;
  readonly latestMs: number;
}

/** Returns the time after which every change in a datacenter has its time. It is infinite while none gets one. */
export const timedSinceMs = ({ entries }: ReadTables): number =>
  Number(entries.get(CHANGE_TIMES.kind, CHANGE_TIMES.name)?.value ?? Infinity);

export function changeTimeOf(tables: ReadTables, key: StoredName): ChangeTime {
  const { changedMs } = tables.kv.get(key) ?? lastDeletion(tables, key) ?? {};
  return { earliestMs: changedMs ?? 0, latestMs: changedMs ?? timedSinceMs(tables) };
}

/** Returns the side with the newer change, or undefined if the times cannot tell. The source wins a tie. */
export function newerSide({ source, destination }: Readonly<Record<Side, ChangeTime>>): Side | undefined {
  if (source.earliestMs >= destination.latestMs) return 'source';
  return destination.earliestMs > source.latestMs ? 'destination' : undefined;
}

const lastDeletion = ({ tombstones }: ReadTables, key: StoredName): { readonly changedMs?: number } | undefined =>
  [tombstones.get(key) ?? [], tombstones.treesAbove(key)].flat().toSorted((one, other) => other.index - one.index)[0];
