import type { FenceResult } from '@tribune/protocol';
import { SimClock } from '@tribune/testkit';
import { DeferredFences } from './deferred-fences';

function server() {
  const clock = new SimClock();
  const rounds: ((result: FenceResult) => void)[] = [];
  const fences = new DeferredFences(() => new Promise((resolve) => rounds.push(resolve)), clock);
  const stream = () => {
    const opened = fences.forStream();
    expect(opened.reportAt(0)).toBe(0);
    return opened;
  };
  const finish = async (round: number, result: FenceResult) => {
    rounds[round]!(result);
    await clock.elapse(0);
  };
  return { clock, rounds, stream, finish };
}

test('streams share a round, and report it once, with a revision that includes it', async () => {
  const { clock, rounds, stream, finish } = server();
  const [one, two] = [stream(), stream()];
  one.request(3);
  two.request(8);
  await clock.elapse(50);
  expect(rounds).toHaveLength(1);
  await finish(0, { kind: 'confirmed', revision: 10 });
  expect([one.reportAt(9), one.reportAt(10), one.reportAt(11), two.reportAt(12)]).toEqual([undefined, 3, undefined, 8]);
});

test('a round confirms no request that arrives after it began', async () => {
  const { clock, stream, finish } = server();
  const one = stream();
  one.request(1);
  await clock.elapse(50);
  one.request(2);
  await finish(0, { kind: 'confirmed', revision: 10 });
  expect(one.reportAt(10)).toBe(1);
});

test('nothing is reported without a leader', async () => {
  const { clock, stream, finish } = server();
  const one = stream();
  one.request(1);
  await clock.elapse(50);
  await finish(0, { kind: 'noLeader' });
  expect(one.reportAt(10)).toBeUndefined();
});
