import { BoundedMap, type Gauge, type Metrics } from '@tribune/platform';

export const LIMITED_CLIENT_METRIC = 'tribune_client_limited_timestamp_seconds';

type Label = 'limit' | 'op' | 'client';

const CLIENTS_MAX = 20;

/** The clients that were above a limit most recently. They are a metric, because those are collected from all processes. */
export class LimitedClients {
  private readonly gauge: Gauge<Label>;
  private readonly known = new BoundedMap<string, Record<Label, string>>({
    sizeMax: CLIENTS_MAX,
    onEvict: (labels) => this.gauge.remove(labels),
  });

  constructor(metrics: Metrics) {
    const help = 'When a client was last reported above a limit, for the most recent clients';
    this.gauge = metrics.gauge<Label>(LIMITED_CLIENT_METRIC, help, ['limit', 'op', 'client']);
  }

  add(labels: Record<Label, string>, wallMs: number): void {
    this.known.set(JSON.stringify(labels), labels);
    this.gauge.set(labels, Math.floor(wallMs / 1000));
  }
}
