import { short } from '../parts/number';
import type { MetricsProvider, Stat } from './provider';

/** Passes a request on to Prometheus. */
type Fetch = (path: string) => Promise<Response>;

/** What the metrics of Envoy proxies tell about calls: those of a service, or between it and its neighbours. */
type Calls = 'service' | 'upstream' | 'downstream';

interface Source {
  readonly http: string;
  readonly tcp: string;
  /** The label that has the name of the service. */
  readonly own: 'source' | 'destination';
  /** The label that has the names of the others. */
  readonly others?: 'source' | 'upstream';
  /** Further conditions. */
  readonly httpOnly: string;
  readonly tcpOnly: string;
}

/** Callers are told by the clusters of their proxies, everything else by the listeners of the service's own. */
const SOURCES: Readonly<Record<Calls, Source>> = {
  service: {
    ...{ http: 'envoy_http_downstream_rq', tcp: 'envoy_tcp_downstream_cx', own: 'source' },
    ...{
      httpOnly: ',envoy_http_conn_manager_prefix="public_listener"',
      tcpOnly: ',envoy_tcp_prefix="public_listener"',
    },
  },
  upstream: {
    ...{ http: 'envoy_http_downstream_rq', tcp: 'envoy_tcp_downstream_cx', own: 'source', others: 'upstream' },
    ...{ httpOnly: ',envoy_http_conn_manager_prefix="upstream"', tcpOnly: ',envoy_tcp_prefix=~"upstream.*"' },
  },
  downstream: {
    ...{ http: 'envoy_cluster_upstream_rq', tcp: 'envoy_cluster_upstream_cx', own: 'destination', others: 'source' },
    ...{ httpOnly: '', tcpOnly: '' },
  },
};

const SPAN = '[5m]';

/** Requests above the limit of a service, also in a dry run. */
export const LIMITED_METRIC = 'envoy_http_local_rate_limit_rate_limited';

interface Question {
  readonly label: string;
  readonly query: string;
  readonly textOf: (value: number) => string;
}

/** The questions for each number, in the order in which they are shown. */
export function questionsFor(
  calls: Calls,
  service: string,
  datacenter: string,
  namespace = 'default',
): readonly Question[] {
  const { http, tcp, own, others, httpOnly, tcpOnly } = SOURCES[calls];
  const values = { service, datacenter, namespace };
  const whose = Object.entries(values).map(([name, value]) => `consul_${own}_${name}=${JSON.stringify(value)}`);
  const names = others ? Object.keys(values).map((name) => `consul_${others}_${name}`) : [];
  const sum = (metric: string, more = '', by: readonly string[] = []): string =>
    `sum by (${[...by, ...names]}) (rate(${metric}{${whose}${more}}${SPAN}))`;
  const failed = sum(`${http}_xx`, `${httpOnly},envoy_response_code_class="5"`);
  return [
    { label: 'requests/s', query: sum(`${http}_completed`, httpOnly), textOf: short },
    {
      label: 'errors',
      query: `100 * ${failed} / ${sum(`${http}_xx`, httpOnly)}`,
      textOf: (value) => `${short(value)} %`,
    },
    {
      label: '99 % within',
      query: `histogram_quantile(0.99, ${sum(`${http}_time_bucket`, httpOnly, ['le'])})`,
      textOf: (value) => `${short(value)} ms`,
    },
    { label: 'connections/s', query: sum(`${tcp}_total`, tcpOnly), textOf: short },
  ];
}

interface Answer {
  readonly data: {
    readonly result: readonly {
      readonly metric: Readonly<Record<string, string>>;
      readonly value: readonly [number, string];
    }[];
  };
}

/** Built in: reads what Prometheus has collected from the proxies, through the agent. */
export class PrometheusProvider implements MetricsProvider {
  private fetch!: Fetch;

  init({ fetch }: Readonly<Record<string, unknown>>): void {
    this.fetch = fetch as Fetch;
  }

  async serviceRecentSummaryStats(
    service: string,
    datacenter: string,
    namespace: string,
  ): Promise<{ readonly stats: readonly Stat[] }> {
    const groups = await this.ask('service', service, datacenter, namespace);
    return { stats: Object.values(groups)[0] ?? [] };
  }

  async upstreamRecentSummaryStats(service: string, datacenter: string, namespace: string) {
    return { stats: await this.ask('upstream', service, datacenter, namespace) };
  }

  async downstreamRecentSummaryStats(service: string, datacenter: string, namespace: string) {
    return { stats: await this.ask('downstream', service, datacenter, namespace) };
  }

  /** In the last hour, by service. */
  async limitedRequests(datacenter: string, namespace = 'default'): Promise<Readonly<Record<string, number>>> {
    const whose = `consul_source_datacenter=${JSON.stringify(datacenter)},consul_source_namespace=${JSON.stringify(namespace)}`;
    const series = `${LIMITED_METRIC}{${whose}}`;
    const { data } = await this.answer(`sum by (consul_source_service) (increase(${series}[1h]))`);
    return Object.fromEntries(data.result.map(({ metric, value }) => [groupOf(metric), Math.round(Number(value[1]))]));
  }

  private async ask(
    calls: Calls,
    service: string,
    datacenter: string,
    namespace: string,
  ): Promise<Record<string, Stat[]>> {
    const questions = questionsFor(calls, service, datacenter, namespace);
    const answers = await Promise.all(questions.map(({ query }) => this.answer(query)));
    const groups: Record<string, Stat[]> = {};
    answers.forEach(({ data: { result } }, at) => {
      const { label, textOf } = questions[at]!;
      for (const { metric, value } of result) {
        const number = Number(value[1]);
        // Of no requests, no part is an error.
        if (Number.isFinite(number)) (groups[groupOf(metric)] ??= []).push({ label, value: textOf(number) });
      }
    });
    return groups;
  }

  private async answer(query: string): Promise<Answer> {
    const response = await this.fetch(`/api/v1/query?${new URLSearchParams({ query })}`);
    if (!response.ok) throw new Error(`Prometheus: ${response.status}`);
    return (await response.json()) as Answer;
  }
}

/** `web.default.dc1`; '' for numbers about the service itself. */
const groupOf = (metric: Readonly<Record<string, string>>): string =>
  ['service', 'namespace', 'datacenter']
    .map((part) => Object.entries(metric).find(([name]) => name.endsWith(`_${part}`))?.[1] ?? '')
    .filter(Boolean)
    .join('.');
