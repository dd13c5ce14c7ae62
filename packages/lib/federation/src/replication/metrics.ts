import type { Metrics } from '@tribune/platform';

export type ReplicationMetrics = ReturnType<typeof replicationMetrics>;

interface Progress {
  readonly lagSeconds: number;
  readonly isPaused: boolean;
}

/** Of the server that copies; others have no values. `source`: where from, a datacenter and for keys also their prefix. */
export function replicationMetrics(metrics: Metrics) {
  const lag = metrics.gauge(
    'tribune_replication_lag_seconds',
    'Time since everything of the source was here; 0 while it is',
    ['source'],
  );
  const writes = metrics.counter('tribune_replication_writes_total', 'Rows written to follow another datacenter', [
    'source',
  ]);
  const failures = metrics.counter('tribune_replication_failures_total', 'Interruptions of replication', ['source']);
  const paused = metrics.gauge(
    'tribune_replication_paused',
    '1 while replication waits for an operator, because it would lose data',
    ['source'],
  );
  const readers = new Map<string, () => Progress>();
  const collect = (): void => {
    for (const [source, read] of readers) {
      const { lagSeconds, isPaused } = read();
      lag.set({ source }, lagSeconds);
      paused.set({ source }, Number(isPaused));
    }
  };
  for (const gauge of [lag, paused]) Object.assign(gauge, { collect });
  return {
    wrote: (source: string, count: number) => writes.inc({ source }, count),
    failed: (source: string) => failures.inc({ source }),
    /** The gauges show what `read` returns, until the result is called. */
    follow(source: string, read: () => Progress): () => void {
      readers.set(source, read);
      return () => {
        readers.delete(source);
        for (const gauge of [lag, paused]) gauge.remove({ source });
      };
    },
  };
}
