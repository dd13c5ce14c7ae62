import { DEFAULT_NAME } from '@tribune/tenancy';
import { ROWS_MAX, type CountedWatcher, type WatcherReport } from '../../../../core/watch/key-watchers';

/** What all agents together know. */
export interface ClusterReport extends WatcherReport {
  readonly asked: number;
  /** Agents that did not answer: their clients are missing. */
  readonly silent: number;
}

/** `undefined` is an agent that did not answer. */
export function clusterReport(answers: readonly (WatcherReport | undefined)[]): ClusterReport {
  const reports = answers.filter((one) => one !== undefined);
  const merged = new Map<string, CountedWatcher>();
  // Clients of one agent can be connected to several servers.
  for (const row of reports.flatMap(({ rows }) => rows)) {
    const id = JSON.stringify([row.partition ?? DEFAULT_NAME, row.node, row.address, row.description, row.watches]);
    merged.set(id, { ...row, count: row.count + (merged.get(id)?.count ?? 0) });
  }
  return {
    total: reports.reduce((sum, { total }) => sum + total, 0),
    rows: [...merged.values()].sort((a, b) => b.count - a.count).slice(0, ROWS_MAX),
    asked: answers.length,
    silent: answers.length - reports.length,
  };
}
