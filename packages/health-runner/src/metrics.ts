import { LATENCY_BUCKETS, type Metrics } from '@tribune/platform';

export interface HealthRunnerMetrics {
  /** Returns a function that counts the results of probes of this type. */
  probesOf(type: string): (status: string) => void;
  synced(kind: 'full' | 'changes', ok: boolean, seconds: number): void;
  blocked(object: string, action: string): void;
}

/** What this agent has. */
export interface LocalCounts {
  services(): readonly unknown[];
  checks(): readonly { readonly state: { readonly status: string } }[];
}

/** The metrics of this package. */
export function healthRunnerMetrics(
  metrics: Metrics,
  local: LocalCounts,
  { externalChecks, overdueChecks }: Readonly<Record<'externalChecks' | 'overdueChecks', () => number>>,
): HealthRunnerMetrics {
  const probes = metrics.fastCounterVec<'type' | 'status'>(
    'tribune_health_runner_probes_total',
    'Probes by type and status.',
  );
  const probeCounts = new Map<string, (status: string) => void>();
  const probeCount = (type: string): ((status: string) => void) => {
    const series: Record<string, { count: number }> = {};
    return (status) => void (series[status] ??= probes.of({ type, status })).count++;
  };
  const syncs = metrics.counter('tribune_health_runner_syncs_total', 'Anti-entropy runs by kind and result.', [
    'kind',
    'result',
  ]);
  const blocked = metrics.counter(
    'tribune_health_runner_blocked_total',
    'Changes that the servers denied because of the token',
    ['object', 'action'],
  );
  const duration = metrics.histogram(
    'tribune_health_runner_sync_seconds',
    'Duration of an anti-entropy run.',
    LATENCY_BUCKETS,
  );
  metrics.computed('tribune_health_runner_services', 'Services of this agent.', () => local.services().length);
  metrics.computed(
    'tribune_health_runner_external_checks',
    'Checks of external nodes that this server runs.',
    externalChecks,
  );
  metrics.computed('tribune_health_runner_overdue_checks', 'Checks whose result is overdue.', overdueChecks);
  metrics.computed(
    'tribune_health_runner_checks',
    'Checks of this agent by status.',
    () => {
      const counts = new Map(['passing', 'warning', 'critical'].map((status) => [status, 0]));
      for (const { state } of local.checks()) counts.set(state.status, (counts.get(state.status) ?? 0) + 1);
      return [...counts].map(([status, count]) => [{ status }, count] as const);
    },
    ['status'],
  );
  return {
    probesOf: (type) => probeCounts.get(type) ?? probeCounts.set(type, probeCount(type)).get(type)!,
    synced(kind, ok, seconds) {
      syncs.inc({ kind, result: ok ? 'ok' : 'failed' });
      duration.observe(seconds);
    },
    blocked: (object, action) => blocked.inc({ object, action }),
  };
}
