import { seededRandom } from '@tribune/platform';
import { LinkState } from './link-state';
import { Attempts } from './retry-rule';

test('a lost feed becomes an outage, sooner if gossip knows no live server', () => {
  const state = new LinkState(0);
  expect([500, 1_500].map((ms) => state.phaseAt(ms))).toEqual(['switching', 'outage']);
  state.joinedMs = 0;
  expect([1_500, 2_500].map((ms) => state.phaseAt(ms))).toEqual(['switching', 'outage']);
  expect([2_500, 7_500].map((ms) => state.expectsServerAt(ms))).toEqual([true, false]);
  state.feedReceived();
  expect(state.phaseAt(8_000)).toBe('connected');
});

test('another cluster counts as a replacement until its restore', () => {
  const state = new LinkState(0, ['new', 'former']);
  state.feedReceived();
  expect(state.phaseAt(0)).toBe('replaced');
  state.cluster.meet('"new".9@');
  expect(state.phaseAt(0)).toBe('connected');
});

test('servers without a leader are left only when another one has it', () => {
  const state = new LinkState(0);
  for (const address of ['a', 'b', 'c']) state.lacksLeader(address);
  expect([state.hasLeader('b'), state.hasLeader('b')]).toEqual([['a', 'c'], []]);
});

test.each([1, 2, 3])(
  'the server changes only for a reason, and to the one that has worked the longest (seed %d)',
  (seed) => {
    const [random, state, failedAt] = [seededRandom(seed), new LinkState(0), new Map()];
    const servers = ['a', 'b', 'c', 'd'];
    let current = state.choose(servers, 0);
    for (let step = 1; step < 500; step++) {
      const address = servers[random.integer(servers.length)];
      const fails = random.next() < 0.7;
      state[fails ? 'failed' : 'succeeded'](address);
      failedAt.set(address, fails ? step : 0);
      const [best] = servers.toSorted((a, b) => (failedAt.get(a) ?? 0) - (failedAt.get(b) ?? 0));
      if (fails && address === current) current = best;
      expect(state.choose(servers, step)).toBe(current);
    }
  },
);

test.each([
  ['refused', 7_000, 1],
  ['lost', 7_000, 3],
  ['declined', 0, 4],
  ['unreached', 7_000, 7],
])(
  'a request that is always %s, with a hold time of %d ms, has %d attempts of a second',
  (failure, holdMs, expected) => {
    const [attempts, servers] = [new Attempts(holdMs), ['a', 'b', 'c', 'd']];
    let count = 1;
    while (attempts.pauseAfter(failure, servers[count % 4], servers, count * 1_000) !== undefined) count++;
    expect(count).toBe(expected);
  },
);
