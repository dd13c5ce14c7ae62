import { systemClock } from '@tribune/platform';
import { LeaderLink } from './leader-link';

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

const pass = (ms: number) => jest.advanceTimersByTimeAsync(ms);

function setUp(unreachable = '') {
  const open = new Set<string>();
  const watch = { count: 0, changed: (_address: string) => {}, ended: () => {} };
  const link = new LeaderLink({
    clock: systemClock,
    watchLeader(changed, ended) {
      Object.assign(watch, { count: watch.count + 1, changed, ended });
      return () => void watch.count--;
    },
    connect(address) {
      open.add(address);
      const status = () => (address === unreachable ? Promise.reject(new Error('refused')) : {});
      return { address, status, close: () => void open.delete(address) };
    },
  });
  const send = (hasFailed = false) =>
    link.send(
      async ({ address }) => address,
      () => hasFailed,
    );
  const write = async (seconds: number, perSecond = 2) => {
    for (let sent = 0; sent < seconds * perSecond; sent++) {
      await send();
      await pass(1_000 / perSecond);
    }
  };
  const announce = (address: string) => {
    watch.changed(address);
    return pass(0);
  };
  return { open, watch, link, send, write, announce };
}

test('an agent that writes now and then, or in one burst, does not look for the leader', async () => {
  const { watch, send, write } = setUp();
  await write(20, 0.5);
  for (let sent = 0; sent < 100; sent++) void send();
  await pass(5_000);
  await write(2);
  expect(watch.count).toBe(0);
});

test('an agent that keeps writing uses the leader once that has responded, until it stops writing', async () => {
  const { open, watch, send, write } = setUp();
  await write(3);
  watch.changed('a');
  expect(send()).toBeUndefined();
  await pass(5_000);
  expect(await send()).toBe('a');
  await pass(6_000);
  expect([watch.count, open.size, send()]).toEqual([0, 0, undefined]);
});

test('a former leader gets no further request, and its connection stays until the pending ones have results', async () => {
  const { open, link, send, write, announce } = setUp();
  await write(3);
  await announce('a');
  let finish = () => {};
  const pending = link.send(
    () => new Promise<void>((resolve) => (finish = resolve)),
    () => true,
  );
  await announce('');
  expect(send()).toBeUndefined();
  await announce('b');
  expect([...open]).toEqual(['a', 'b']);
  finish();
  await pending;
  expect([[...open], await send()]).toEqual([['b'], 'b']);
});

test.each(['a failed request', 'an unreachable leader', 'the end of the reports'])(
  'after %s, requests take the usual way for a while',
  async (cause) => {
    const { open, watch, send, write, announce } = setUp('unreachable');
    await write(3);
    await announce(cause === 'an unreachable leader' ? 'unreachable' : 'a');
    if (cause === 'a failed request') await send(true);
    if (cause === 'the end of the reports') watch.ended();
    await write(2);
    expect([watch.count, open.size, send()]).toEqual([0, 0, undefined]);
    await write(1);
    expect(watch.count).toBe(1);
  },
);
