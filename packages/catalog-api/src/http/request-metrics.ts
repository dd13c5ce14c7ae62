import { Inject, Injectable } from '@nestjs/common';
import type { Count, Counter, Gauge, Latencies, Metrics, Observations, FastCounterVec } from '@tribune/platform';
import { METRICS } from '../wiring/tokens';

/** The metrics of this package. Blocking queries are counted but not timed: the client chooses their duration. */
@Injectable()
export class CatalogApiMetrics {
  readonly requests: FastCounterVec<'route' | 'method' | 'status'>;
  readonly seconds: Latencies<'route' | 'method'>;
  readonly connectionsRefused: Counter;
  readonly connections: Gauge;
  readonly parked: Gauge;
  readonly answersBytes: Gauge;

  constructor(@Inject(METRICS) metrics: Metrics) {
    this.requests = metrics.fastCounterVec('tribune_catalog_api_requests_total', 'HTTP requests served');
    this.seconds = metrics.latencies('tribune_catalog_api_request_seconds', 'Request latency');
    this.connectionsRefused = metrics.counter(
      'tribune_catalog_api_connections_refused_total',
      'Connections over the cap per client',
    );
    this.connections = metrics.gauge('tribune_catalog_api_connections', 'Open HTTP connections');
    this.parked = metrics.gauge('tribune_catalog_api_blocking_queries', 'Blocking queries parked now');
    this.answersBytes = metrics.gauge('tribune_catalog_api_answers_bytes', 'Size of the cached responses');
  }

  observeConnections(source: { readonly openConnections: number }): void {
    collected(this.connections, (gauge) => gauge.set(source.openConnections));
  }

  /** Reads these gauges from `source` when metrics are collected. */
  observe(source: { readonly parked: number; readonly responses: { readonly bytesKept: number } }): void {
    collected(this.parked, (gauge) => gauge.set(source.parked));
    collected(this.answersBytes, (gauge) => gauge.set(source.responses.bytesKept));
  }
}

/** prom-client calls `collect` of a metric before it reads it. */
function collected<T extends object>(metric: T, collect: (metric: T) => void): void {
  (metric as { collect?: () => void }).collect = () => collect(metric);
}

export interface RequestMetrics {
  /** `elapsedMs` is undefined for requests that are not timed. */
  answered(route: string, method: string, status: number, elapsedMs: number | undefined): void;
}

interface Answered {
  readonly method: string;
  readonly status: number;
  readonly requests: Count;
  readonly durations: Observations;
}

/** Keeps the series of each kind of request: to find them by their labels takes longer than finding a cached answer. */
export class RequestCounter implements RequestMetrics {
  private readonly all = new Map<string, Answered[]>();

  constructor(private readonly metrics: CatalogApiMetrics) {}

  answered(route: string, method: string, status: number, elapsedMs: number | undefined): void {
    const entry = this.entryOf(route, method, status);
    entry.requests.count++;
    if (elapsedMs !== undefined) entry.durations.observe(elapsedMs / 1000);
  }

  private entryOf(route: string, method: string, status: number): Answered {
    const known = this.all.get(route) ?? [];
    for (const entry of known) if (entry.status === status && entry.method === method) return entry;
    const requests = this.metrics.requests.of({ route, method, status: String(status) });
    const entry = { method, status, requests, durations: this.metrics.seconds.of({ route, method }) };
    this.all.set(route, [...known, entry]);
    return entry;
  }
}
