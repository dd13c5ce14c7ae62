import type { AnswerOf, HttpApi } from '@tribune/http-api';
import type { MetricReading } from '@tribune/platform';

export type LimitCounts = AnswerOf<HttpApi['GET /v1/operator/limits']>;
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

function byName(counts: readonly Count[]): Count[] {
  const sums = new Map<string, Count>();
  for (const { Name, Refused, Permitted } of counts) {
    const sum = sums.get(Name) ?? { Refused: 0, Permitted: 0 };
    sums.set(Name, { Name, Refused: sum.Refused + Refused, Permitted: sum.Permitted + Permitted });
  }
  return [...sums.values()].sort((a, b) => (a.Name < b.Name ? -1 : 1));
}
