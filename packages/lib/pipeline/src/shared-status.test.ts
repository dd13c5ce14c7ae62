import type { LeaderStatus } from '@tribune/protocol';
import { freshnessOf, SharedStatus } from './shared-status';

const status = (term: number): LeaderStatus => ({ term }) as LeaderStatus;

const CONNECTED = { disconnectedMs: 0 };
const STOPPED = { monotonicMs: () => 0 };

/** A server that is asked over a network: answers when told to. */
function remote() {
  const answers: ((result: LeaderStatus | Error) => void)[] = [];
  const ask = (): Promise<LeaderStatus> =>
    new Promise((resolve, reject) =>
      answers.push((result) => (result instanceof Error ? reject(result) : resolve(result))),
    );
  const [view, time] = [{ ...CONNECTED }, { ms: 0 }];
  const shared = new SharedStatus({ status: ask }, view, { monotonicMs: () => time.ms });
  return { shared, answers, view, time };
}

test('who asks while an answer is coming shares it', async () => {
  const { shared, answers } = remote();
  const asked = [shared.get(), shared.get(), shared.get()];
  expect(answers).toHaveLength(1);
  answers[0]!(status(7));
  expect(await Promise.all(asked)).toEqual([status(7), status(7), status(7)]);
});

test('a recent status needs no round trip for 100 ms, unless the connection is lost', async () => {
  const { shared, answers, view, time } = remote();
  const first = shared.recent();
  answers[0]!(status(7));
  await first;
  time.ms = 99;
  expect(shared.recent()).toEqual(status(7));
  view.disconnectedMs = 5;
  expect(shared.recent()).toEqual({ leaderAddress: '', lastContactMs: 5 });
  view.disconnectedMs = 0;
  time.ms = 100;
  const second = shared.recent();
  answers[1]!(status(8));
  expect(await second).toEqual(status(8));
});

test('stale reads wait a second at most for a silent server, unless they have a bound', async () => {
  jest.useFakeTimers();
  const { shared, answers, time } = remote();
  const [first, bounded] = [shared.recent(), shared.get()];
  jest.advanceTimersByTime((time.ms = 1_000));
  jest.useRealTimers();
  expect(await first).toEqual({ leaderAddress: '', lastContactMs: 1_000 });
  time.ms = 4_000;
  expect(shared.recent()).toEqual({ leaderAddress: '', lastContactMs: 4_000 });
  answers[0]!(status(7));
  expect([await bounded, shared.recent()]).toEqual([status(7), status(7)]);
});

test.each([
  [true, 250, { lastContactMs: 320 }],
  [true, 1_000, expect.any(Promise)],
  [false, 250, expect.any(Promise)],
])("only a client agent (%s) uses the feed's report that is %d ms old", (isPartial, ms, expected) => {
  const { shared, view, time } = remote();
  Object.assign(view, { isPartial, lastProgress: { lastContactMs: 20, atMs: 0 } });
  time.ms = ms;
  expect(shared.recent()).toEqual(expected);
});

test('a read with a bound on staleness gets a new status', async () => {
  const { shared, answers } = remote();
  const first = shared.get();
  answers[0]!(status(7));
  await first;
  const second = shared.get();
  answers[1]!(status(8));
  expect(await second).toEqual(status(8));
});

test('a failure reaches all who shared it and nobody after them', async () => {
  const { shared, answers } = remote();
  const asked = Promise.allSettled([shared.get(), shared.get()]);
  answers[0]!(new Error('gone'));
  expect((await asked).map(({ status: outcome }) => outcome)).toEqual(['rejected', 'rejected']);
  const later = shared.get();
  answers[1]!(status(8));
  expect(await later).toEqual(status(8));
});

test('a server in this process is asked each time, without a promise', () => {
  let term = 0;
  const shared = new SharedStatus({ status: () => status(++term) }, CONNECTED, STOPPED);
  expect([shared.get(), shared.get()]).toEqual([status(1), status(2)]);
});

test('the age without any contact fits into the nanoseconds of a Go duration', () => {
  expect(BigInt(freshnessOf({ lastContactMs: Infinity }).lastContactMs * 1e6)).toBeLessThan(2n ** 63n);
});
