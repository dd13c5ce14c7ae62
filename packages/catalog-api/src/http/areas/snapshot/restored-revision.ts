import { CLUSTER_ID } from '@tribune/model';
import type { Delta } from '@tribune/state-store';

/** No cluster keeps up more writes than this on average. */
const REVISIONS_PER_MS = 10;
const EPOCH_MS = Date.UTC(2026, 0, 1);

/**
 * Returns a revision above all that any other cluster has reached by now. Clients have those as fencing tokens, so a cluster that
 * replaces another must not use them again. The backup's own revision says too little, because its cluster went on after it.
 */
export const revisionBeyondAll = (nowMs: number): number => REVISIONS_PER_MS * Math.floor(nowMs - EPOCH_MS);

/** Returns the stored ID of the cluster that has saved these rows, if it is among them. */
export function savedClusterId(deltas: readonly Delta[]): string | undefined {
  for (const { table, row } of deltas)
    if (table === 'entries' && row.kind === CLUSTER_ID.kind && row.name === CLUSTER_ID.name) return row.value;
  return undefined;
}
