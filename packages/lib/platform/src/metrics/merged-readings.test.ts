import { mergedReadings } from './merged-readings';
import { Metrics } from './metrics';

/** Two processes that have counted different things. */
function processes(): readonly [Metrics, Metrics] {
  const both = [new Metrics(), new Metrics()] as const;
  both.forEach((metrics, index) => {
    metrics.counter('tribune_x_total', 'x', ['code']).inc({ code: `${index}` }, 1);
    metrics.counter('tribune_x_total', 'x', ['code']).inc({ code: 'both' }, 2);
    metrics.gauge('tribune_x_connections', 'x').set(3 + index);
    metrics.gauge('tribune_replica_revision', 'x').set(10 + index);
    metrics.latency('tribune_x_seconds', 'x').observe(0.001);
  });
  return both;
}

test('counts and connections are added up; what is the same everywhere is not', async () => {
  const [a, b] = processes();
  const merged = mergedReadings([await a.readOwn(), await b.readOwn()]);
  const valuesOf = (name: string) =>
    Object.fromEntries(
      merged.find((one) => one.name === name)!.values.map(({ labels, value }) => [labels.code ?? '', value]),
    );
  expect(valuesOf('tribune_x_total')).toEqual({ 0: 1, 1: 1, both: 4 });
  expect(valuesOf('tribune_x_connections')).toEqual({ '': 7 });
  expect(valuesOf('tribune_replica_revision')).toEqual({ '': 11 });
});

test('what is exposed is that of all processes', async () => {
  const [a, b] = processes();
  a.widen(async (names) => mergedReadings([await a.readOwn(names), await b.readOwn(names)]));
  const text = await a.expose();
  expect(text).toContain('# TYPE tribune_x_total counter\ntribune_x_total{code="0"} 1\n');
  expect(text).toContain('tribune_x_total{code="both"} 4\n');
  expect(text).toContain('tribune_x_seconds_count 2\n');
  expect((await a.readOne('tribune_x_connections'))!.values).toMatchObject([{ value: 7 }]);
  a.widen(undefined);
  expect(await a.expose()).toContain('tribune_x_total{code="both"} 2\n');
});
