import type { Clock } from '@tribune/platform';
import { Coalesced } from './coalesced';

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function asking() {
  const requests: ((answer: string) => void)[] = [];
  const timers = new Set<() => void>();
  const clock = {
    setTimer: (_: number, run: () => void) => (timers.add(run), { cancel: () => void timers.delete(run) }),
  } as Clock;
  const ask = () => new Promise<string>((resolve) => requests.push(resolve));
  return { requests, timers, shared: new Coalesced(ask, { clock, waitMs: () => 10_000, late: 'late' }) };
}

test('callers of one turn share a request, and later ones wait for the next', async () => {
  const { requests, timers, shared } = asking();
  const early = [shared.get(), shared.get()];
  await turn();
  const later = shared.get();
  requests[0]!('first');
  await turn();
  requests[1]!('second');
  expect(await Promise.all([...early, later])).toEqual(['first', 'first', 'second']);
  await turn();
  expect([requests.length, timers.size]).toEqual([2, 0]);
});

test('a request that hangs keeps nobody beyond the limit, and its answer goes to no later caller', async () => {
  const { requests, timers, shared } = asking();
  const asked = shared.get();
  await turn();
  const queued = shared.get();
  for (const expire of timers) expire();
  expect(await Promise.all([asked, queued])).toEqual(['late', 'late']);
  const later = shared.get();
  requests[0]!('old');
  await turn();
  requests[1]!('new');
  expect(await later).toBe('new');
});
