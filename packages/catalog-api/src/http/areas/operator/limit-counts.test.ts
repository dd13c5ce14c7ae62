import { Metrics } from '@tribune/platform';
import { allCounts, countsIn } from './limit-counts';

test('reads and writes of all servers are added up, and a dry run is told apart', async () => {
  const metrics = new Metrics();
  const counter = metrics.counter('limited', 'Requests', ['limit', 'op', 'mode']);
  counter.inc({ limit: 'tokens', op: 'read', mode: 'permissive' }, 3);
  counter.inc({ limit: 'tokens', op: 'write', mode: 'permissive' }, 4);
  counter.inc({ limit: 'tokens', op: 'write', mode: 'enforcing' }, 1);
  counter.inc({ limit: 'global', op: 'read', mode: 'enforcing' }, 5);
  const one = countsIn(await metrics.readOne('limited'));
  expect(allCounts([one, countsIn(undefined), undefined, one])).toEqual({
    Limits: [
      { Name: 'global', Refused: 10, Permitted: 0 },
      { Name: 'tokens', Refused: 2, Permitted: 14 },
    ],
    ServersMissing: 1,
  });
});
