import { SharedLimit } from './shared-limit';

const client = (closed, name) => ({ close: (reason) => closed.push([name, reason]) });

test('when too much is used, the connection that uses most is closed, and nobody else', () => {
  const closed = [];
  const [greedy, modest, late] = ['greedy', 'modest', 'late'].map((name) => client(closed, name));
  const limit = new SharedLimit(10, 'streams');
  limit.take(greedy, 6);
  limit.take(modest, 4);
  expect(closed).toEqual([]);
  limit.take(late, 1);
  expect(closed).toEqual([['greedy', 'all agents together have more than 10 streams, and this one has 6']]);
  // What a closed connection gives back later was counted already.
  limit.give(greedy, 6);
  limit.take(late, 5);
  expect(closed).toHaveLength(1);
  limit.take(late, 1);
  expect(closed.map(([name]) => name)).toEqual(['greedy', 'late']);
});

test('what was given back can be used again', () => {
  const closed = [];
  const one = client(closed, 'one');
  const limit = new SharedLimit(10, 'bytes');
  for (let i = 0; i < 100; i++) {
    limit.take(one, 10);
    limit.give(one, 10);
  }
  expect(closed).toEqual([]);
});
