import { rateLimited } from '@tribune/protocol';
import { SimClock } from '@tribune/testkit';
import { LeaderWatch } from './leader-watch';
import { noLeader } from './state-error';

function scene(view: { isUnconfirmed?: boolean }, pass: () => Promise<void> | undefined) {
  const clock = new SimClock();
  const status = { lastContactMs: 0 };
  const fence = { pass: jest.fn(pass) };
  const lost = jest.fn();
  const watch = new LeaderWatch({ status: () => status as never }, view, fence, clock, { leaderHoldMs: 7_000 });
  const cancel = watch.add(lost);
  const elapse = async (seconds: number) => {
    for (let step = 0; step < seconds * 2; step++) await clock.elapse(500);
  };
  return { status, fence, lost, cancel, elapse };
}

test.each([{}, { isUnconfirmed: false }])('a healthy view asks for no fence: %j', async (view) => {
  const { fence, lost, elapse } = scene(view, () => undefined);
  await elapse(60);
  expect(fence.pass).not.toHaveBeenCalled();
  expect(lost).not.toHaveBeenCalled();
});

test('a server without a leader fails its waiting reads once', async () => {
  const { status, lost, elapse } = scene({}, () => Promise.reject(noLeader()));
  status.lastContactMs = 3_000;
  await elapse(5);
  expect(lost.mock.calls).toEqual([[expect.objectContaining({ code: 'NO_LEADER' })]]);
});

test('a fence that never ends counts as a lost leader', async () => {
  const { lost, elapse } = scene({ isUnconfirmed: true }, () => new Promise(() => undefined));
  await elapse(8);
  expect(lost).not.toHaveBeenCalled();
  await elapse(3);
  expect(lost).toHaveBeenCalledTimes(1);
});

test.each([
  ['succeeds', () => undefined],
  ['is rate limited', () => Promise.reject(rateLimited('RPC rate limit exceeded'))],
])('a suspect view whose fence %s keeps its reads, and asks rarely', async (_case, pass) => {
  const { fence, lost, elapse } = scene({ isUnconfirmed: true }, pass);
  await elapse(30);
  expect(lost).not.toHaveBeenCalled();
  expect(fence.pass.mock.calls.length).toBeLessThanOrEqual(6);
});

test('nothing is checked after the last read has ended', async () => {
  const { fence, cancel, elapse } = scene({ isUnconfirmed: true }, () => undefined);
  cancel();
  await elapse(30);
  expect(fence.pass).not.toHaveBeenCalled();
});
