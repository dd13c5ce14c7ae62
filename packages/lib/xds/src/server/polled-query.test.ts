import type { CheckServiceNode } from '@tribune/model';
import { SimClock } from '@tribune/testkit';
import { PolledQuery } from './polled-query';

const instance = (id: string): CheckServiceNode => ({ node: { node: 'n1' }, service: { id } }) as CheckServiceNode;

test('only another result counts as a change, and the last one stays valid while the query fails', async () => {
  const results = [['a', 'b'], ['b', 'a'], undefined, ['b']];
  const clock = new SimClock();
  let changes = 0;
  const execute = async (): Promise<readonly CheckServiceNode[]> => {
    const ids = results.shift();
    if (!ids) throw new Error('no servers');
    return ids.map(instance);
  };
  const query = new PolledQuery(execute, clock, () => (changes += 1));
  const seen: unknown[] = [];
  for (const ms of [0, 10_000, 10_000, 10_000]) {
    await clock.elapse(ms);
    seen.push([changes, query.current()?.map(({ service }) => service.id)]);
  }
  query.stop();
  expect(seen).toEqual([
    [1, ['a', 'b']],
    [1, ['a', 'b']],
    [1, ['a', 'b']],
    [2, ['b']],
  ]);
});
