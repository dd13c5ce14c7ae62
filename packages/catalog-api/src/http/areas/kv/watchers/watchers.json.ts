import type { CountedWatcher, WatcherReport } from '../../../../core/watch/key-watchers';
import type { ClusterReport } from './cluster-report';

export const reportJson = ({ total, rows }: WatcherReport): Record<string, unknown> => ({
  Watchers: total,
  Clients: rows.map(({ node, address, description, watches, count }) => ({
    Node: node,
    Address: address,
    Description: description,
    Watches: watches,
    Count: count,
  })),
});

export const clusterReportJson = (report: ClusterReport): Record<string, unknown> => ({
  ...reportJson(report),
  AgentsAsked: report.asked,
  AgentsSilent: report.silent,
});

interface ClientJson {
  readonly Node: string;
  readonly Address: string;
  readonly Description: string;
  readonly Watches: string;
  readonly Count: number;
}

/** From {@link reportJson} of another server; undefined if it has not responded. */
export function reportFromJson(value: unknown): WatcherReport | undefined {
  const { Watchers, Clients } = (value ?? {}) as {
    readonly Watchers?: number;
    readonly Clients?: readonly ClientJson[];
  };
  if (Watchers === undefined || !Clients) return undefined;
  const rows = Clients.map(
    ({ Node: node, Address: address, Description: description, Watches: watches, Count: count }): CountedWatcher => ({
      ...{ node, address, description, watches, count },
    }),
  );
  return { total: Watchers, rows };
}
