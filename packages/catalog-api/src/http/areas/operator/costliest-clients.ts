import { COST_METRICS, OTHERS } from '@tribune/client-limits';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import type { MetricReading } from '@tribune/platform';

export type TopReport = AnswerOf<HttpApi['GET /v1/operator/top']>;
type Row = TopReport['Clients'][number];

/** Returns the rows of one server, with one for each value of its metrics. {@link costliest} adds them up. */
export const rowsIn = (readings: readonly MetricReading[]): readonly Row[] =>
  readings.flatMap(({ name, values }) =>
    values.map(({ labels, value }) => ({
      AccessorID: String(labels.token),
      Description: '',
      Client: String(labels.client),
      Route: String(labels.route),
      Cost: name === COST_METRICS.cost ? value : 0,
      Share: 0,
      RequestsPerSecond: name === COST_METRICS.requestsPerSecond ? value : 0,
      Waiting: name === COST_METRICS.waiting ? value : 0,
    })),
  );

/** Adds up the rows of the same client and route. The costliest come first, and the rest of all tokens last. */
export function costliest(rows: readonly Row[], descriptionOf: (accessor: string) => string): readonly Row[] {
  const total = sum(rows, 'Cost');
  const groups = new Map<string, Row[]>();
  for (const row of rows) {
    const key = JSON.stringify([row.AccessorID, row.Client, row.Route]);
    groups.set(key, [...(groups.get(key) ?? []), row]);
  }
  const merged = [...groups.values()].map((same) => ({
    ...same[0]!,
    Description: descriptionOf(same[0]!.AccessorID),
    Cost: sum(same, 'Cost'),
    Share: sum(same, 'Cost') / total,
    RequestsPerSecond: sum(same, 'RequestsPerSecond'),
    Waiting: sum(same, 'Waiting'),
  }));
  const isRest = ({ AccessorID }: Row): number => Number(AccessorID === OTHERS);
  return merged.filter(({ Cost }) => Cost > 0).sort((a, b) => isRest(a) - isRest(b) || b.Cost - a.Cost);
}

const sum = (rows: readonly Row[], field: 'Cost' | 'RequestsPerSecond' | 'Waiting'): number =>
  rows.reduce((total, row) => total + row[field], 0);
