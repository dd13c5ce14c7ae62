import type * as StateStoreModule from '@tribune/state-store';
import { readSnapshot, type SnapshotFile } from './snapshot-file';

export interface SnapshotContents {
  readonly index: number;
  /** Keys that a session holds are locks, which a new cluster has, too. They do not count. */
  readonly keys: number;
  /** Tokens, policies, configuration entries and the like. */
  readonly entries: number;
  readonly instances: number;
}

/** Verifies a snapshot file, and counts what it holds. */
export async function contentsOf(context: string, file: SnapshotFile): Promise<SnapshotContents> {
  const { decodeDeltas } = require('@tribune/state-store') as typeof StateStoreModule;
  const counts = { keys: 0, entries: 0, instances: 0 };
  const { meta } = await readSnapshot(context, file, (chunk) => {
    for (const delta of decodeDeltas(chunk)) {
      if (delta.table === 'kv' && !('session' in delta.row && delta.row.session)) counts.keys++;
      else if (delta.table === 'entries') counts.entries++;
      else if (delta.table === 'services') counts.instances++;
    }
  });
  return { index: meta.Index, ...counts };
}

/** Returns a time such as `3h12m` or `45s`. */
export function ageText(savedAtMs: number): string {
  const seconds = Math.max(0, Math.round((Date.now() - savedAtMs) / 1000));
  const [minutes, hours, days] = [Math.floor(seconds / 60), Math.floor(seconds / 3600), Math.floor(seconds / 86_400)];
  if (days > 0) return `${days}d${hours % 24}h`;
  if (hours > 0) return `${hours}h${minutes % 60}m`;
  return minutes > 0 ? `${minutes}m` : `${seconds}s`;
}
