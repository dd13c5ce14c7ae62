import { withinHeap } from '@tribune/platform';
import { TopicSizes } from './topic-sizes';

test.each([
  [0.4, undefined],
  [0.6, 2],
])('short rows that need %d of the heap displace the topic %s', (share, surplus) => {
  const total = withinHeap(Infinity, share) / 1_024;
  const rowsOf = { 1: total / 3, 2: (2 * total) / 3 };
  const sizes = new TopicSizes({ rowCount: (id) => (id === undefined ? total : rowsOf[id]) });
  sizes.add({ id: 1 }, { kind: 'snapshot', first: true, rows: Buffer.alloc(200) });
  sizes.add({ id: 2 }, { kind: 'snapshot', first: true, rows: Buffer.alloc(100) });
  expect(sizes.surplus?.id).toBe(surplus);
});
