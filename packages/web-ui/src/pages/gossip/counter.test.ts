import { counterOf, increase } from './counter';

const counter = (pool: string, Count: number, Name = 'sent') => ({ Name, Count, Sum: Count, Labels: { pool } });

test('segments count for the LAN, and a restart is no step back', () => {
  const counters = [counter('lan', 3), counter('lan_alpha', 4), counter('wan', 5), counter('lan', 9, 'missed')];
  expect(counterOf(counters, 'sent', 'lan')?.Count).toBe(7);
  expect(counterOf(counters, 'sent', 'wan')?.Count).toBe(5);
  expect(counterOf(counters, 'missed', 'wan')).toEqual({ Count: 0 });
  expect([increase(undefined, counter('lan', 3)), increase(counter('lan', 1), counter('lan', 3))]).toEqual([
    undefined,
    2,
  ]);
  expect(increase(counter('lan', 8), counter('lan', 3))).toBe(0);
});

test('the first missed probe counts', () => {
  const [before, now] = [[], [counter('lan', 1, 'missed')]].map((all) => counterOf(all, 'missed', 'lan'));
  expect(increase(before, now)).toBe(1);
});
