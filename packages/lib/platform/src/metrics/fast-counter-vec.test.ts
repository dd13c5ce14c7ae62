import { Metrics } from './metrics';

it('exposes one series for each set of labels, also after they are declared again', async () => {
  const metrics = new Metrics();
  const declare = () => metrics.fastCounterVec<'pool'>('packets_total', 'Packets');
  declare().of({ pool: 'lan' }).count += 2;
  declare().of({ pool: 'wan' }).count++;
  declare().of({ pool: 'lan' }).count++;
  expect((await metrics.expose()).trim().split('\n')).toEqual([
    '# HELP packets_total Packets',
    '# TYPE packets_total counter',
    'packets_total{pool="lan"} 3',
    'packets_total{pool="wan"} 1',
  ]);
});
