import { formatTime, type AnswerOf, type HttpApi } from '@tribune/http-api';
import type { MetricReading } from '@tribune/platform';

export type LimitReport = AnswerOf<HttpApi['GET /v1/operator/limits']>;
export type LimitCounts = Pick<LimitReport, 'Limits' | 'ServersMissing'>;
type Client = NonNullable<LimitReport['Clients']>[number];
export type LimitedToken = NonNullable<Client['Token']>;

const CLIENTS_MAX = 50;

type Count = LimitCounts['Limits'][number];

/** Of one server, from its metric. */
export function countsIn(reading: MetricReading | undefined): LimitCounts {
  const counts = (reading?.values ?? []).map(({ labels, value }) => ({
    Name: String(labels.limit),
    Refused: labels.mode === 'enforcing' ? value : 0,
    Permitted: labels.mode === 'enforcing' ? 0 : value,
  }));
  return { Limits: byName(counts), ServersMissing: 0 };
}

/** Of all servers; undefined stands for one that did not answer. */
export const allCounts = (servers: readonly (LimitCounts | undefined)[]): LimitCounts => ({
  Limits: byName(servers.flatMap((one) => one?.Limits ?? [])),
  ServersMissing: servers.filter((one) => one === undefined).length,
});

/** Of one server, from its metric. */
export const clientsIn = (reading: MetricReading | undefined): readonly Client[] =>
  (reading?.values ?? []).map(({ labels, value }) => ({
    Limit: String(labels.limit),
    Client: String(labels.client),
    Op: String(labels.op),
    Time: formatTime(value * 1000),
  }));

/** Returns each client once, the most recent first. */
export function recentClients(clients: readonly Client[]): readonly Client[] {
  const oldestFirst = clients.toSorted((a, b) => Date.parse(a.Time) - Date.parse(b.Time));
  const last = new Map(oldestFirst.map((one) => [JSON.stringify([one.Limit, one.Client, one.Op]), one]));
  return [...last.values()].sort((a, b) => Date.parse(b.Time) - Date.parse(a.Time)).slice(0, CLIENTS_MAX);
}

function byName(counts: readonly Count[]): Count[] {
  const sums = new Map<string, Count>();
  for (const { Name, Refused, Permitted } of counts) {
    const sum = sums.get(Name) ?? { Refused: 0, Permitted: 0 };
    sums.set(Name, { Name, Refused: sum.Refused + Refused, Permitted: sum.Permitted + Permitted });
  }
  return [...sums.values()].sort((a, b) => (a.Name < b.Name ? -1 : 1));
}
