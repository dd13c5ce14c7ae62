import { every, sleep, systemClock, untilBeat } from './clock';

describe('the system clock', () => {
  it('does not run a timer of a month at once', async () => {
    let ran = false;
    const timer = systemClock.setTimer(31 * 86_400_000, () => (ran = true));
    await sleep(systemClock, 20);
    timer.cancel();
    expect(ran).toBe(false);
  });

  it('wakes a sleeper who follows something that happens', async () => {
    const unfollow = jest.fn();
    let wake = () => undefined;
    const follow = (given) => ((wake = given), unfollow);
    const asleep = sleep(systemClock, 60_000, undefined, follow);
    wake();
    await expect(asleep).resolves.toBeUndefined();
    expect(unfollow).toHaveBeenCalledTimes(1);
  });

  it('wakes a sleeper whose signal aborts', async () => {
    const abort = new AbortController();
    const asleep = sleep(systemClock, 60_000, abort.signal);
    abort.abort();
    await expect(asleep).resolves.toBeUndefined();
  });
});

it('repeats a callback until it cancels its timer', async () => {
  let runs = 0;
  await new Promise<void>((resolve) => {
    const timer = every(systemClock, 1, () => ++runs === 3 && resolve(timer.cancel()));
  });
  await sleep(systemClock, 10);
  expect(runs).toBe(3);
});

it.each([
  [0, 1_000],
  [1_003, 997],
  [1_499, 501],
  [1_999.5, 1_000.5],
])('at %d ms, the next beat of a second is in %d ms', (nowMs, delayMs) => {
  expect(untilBeat({ monotonicMs: () => nowMs }, 1_000)).toBe(delayMs);
});
