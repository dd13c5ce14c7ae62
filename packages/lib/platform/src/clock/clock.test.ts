import { every, foregroundClock, sleep, systemClock, SystemTimer, timeoutSignal, untilBeat } from './clock';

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

describe.each([30, 3_650])('a delay of %d days', (days) => {
  beforeEach(() => void jest.useFakeTimers());
  afterEach(() => void jest.useRealTimers());

  it.each<[string, (delayMs: number, done: () => void) => unknown]>([
    ['the system clock', systemClock.setTimer],
    ['the foreground clock', foregroundClock.setTimer],
    ['a signal', (delayMs, done) => timeoutSignal(delayMs).addEventListener('abort', done)],
    [
      'a restarted timer',
      (delayMs, done) => {
        const timer = new SystemTimer(delayMs, done);
        jest.advanceTimersByTime(delayMs - 1);
        timer.restart();
      },
    ],
  ])('is exact with %s', (_, start) => {
    const done = jest.fn();
    start(days * 86_400_000, done);
    jest.advanceTimersByTime(days * 86_400_000 - 1);
    expect(done).not.toHaveBeenCalled();
    jest.advanceTimersByTime(1);
    expect(done).toHaveBeenCalledTimes(1);
  });
});
