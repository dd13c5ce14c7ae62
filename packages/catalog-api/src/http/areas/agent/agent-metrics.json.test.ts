import { Metrics } from '@tribune/platform';
import { agentMetricsJson } from './agent-metrics.json';

test("a counter with a fraction has a whole Count, as Go's client demands, and its exact Sum", async () => {
  const metrics = new Metrics();
  metrics.totals('cpu_seconds_total', 'CPU time', () => [[{}, 0.625]], []);
  metrics.totals('requests_total', 'Requests', () => [[{}, 3]], []);
  const series = [{ type: 'counter', name: 'consul.seconds', labels: {}, value: 1.5 }];
  const telemetry = { interval: async () => ({ startMs: 0, series }) };

  expect(await agentMetricsJson(metrics, telemetry)).toMatchObject({
    Counters: [
      { Name: 'consul.seconds', Count: 2, Sum: 1.5 },
      { Name: 'cpu_seconds_total', Count: 1, Sum: 0.625 },
      { Name: 'requests_total', Count: 3, Sum: 3 },
    ],
  });
});
