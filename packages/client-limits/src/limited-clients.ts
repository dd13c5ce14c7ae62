import type { Gauge, Metrics } from '@tribune/platform';

export const LIMITED_CLIENT_METRIC = 'tribune_client_limited_timestamp_seconds';

type Label = 'limit' | 'op' | 'client';

const CLIENTS_MAX = 20;

/** The clients that were above a limit most recently. They are a metric, because those are collected from all processes. */
export class LimitedClients {
  private readonly gauge: Gauge<Label>;
  /** The most recent one is at the end. */
  private readonly known = new Map<string, Record<Label, string>>();

  constructor(metrics: Metrics) {
    const help = 'When a client was last reported above a limit, for the most recent clients';
    this.gauge = metrics.gauge<Label>(LIMITED_CLIENT_METRIC, help, ['limit', 'op', 'client']);
  }

  add(labels: Record<Label, string>, wallMs: number): void {
    const key = JSON.stringify(labels);
    this.known.delete(key);
    this.known.set(key, labels);
    this.gauge.set(labels, Math.floor(wallMs / 1000));
    if (this.known.size <= CLIENTS_MAX) return;
    const [oldest, itsLabels] = this.known.entries().next().value!;
    this.known.delete(oldest);
    this.gauge.remove(itsLabels);
  }
}
