import type { ArchiveMeta } from '@tribune/consul-data';

/** No cluster keeps up more writes than this on average. */
const REVISIONS_PER_MS = 10;
/** This allows for a burst of writes, and for a clock that is behind. */
const MARGIN_MS = 10_000;

/**
 * Returns a revision above all that the cluster of a backup can have reached by now. Clients have those as fencing tokens, so a
 * cluster that replaces it must not use them again. Consul and Tribune both end a backup's ID with the time at which it was saved.
 */
export function revisionAfter({ ID, Index }: Pick<ArchiveMeta, 'ID' | 'Index'>, nowMs: number): number {
  const savedMs = Number(/-(\d{13})$/.exec(ID)?.[1] ?? nowMs);
  return Index + REVISIONS_PER_MS * (Math.max(Math.floor(nowMs - savedMs), 0) + MARGIN_MS);
}
