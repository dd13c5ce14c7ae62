import type { Clock } from '@tribune/platform';
import { Ticker } from './ticker';

/** A clock that is advanced by the test. */
class HandClock implements Clock {
  now = 0;
  timers: { at: number; callback: () => void }[] = [];
  monotonicMs = (): number => this.now;
  wallMs = (): number => this.now;

  setTimer(delayMs: number, callback: () => void): { cancel: () => void } {
    const timer = { at: this.now + delayMs, callback };
    this.timers.push(timer);
    return { cancel: () => void (this.timers = this.timers.filter((other) => other !== timer)) };
  }

  move(ms: number): void {
    this.now += ms;
    const due = this.timers.filter((timer) => timer.at <= this.now);
    this.timers = this.timers.filter((timer) => timer.at > this.now);
    for (const { callback } of due) callback();
  }
}

const setUp = (
  ticksToSpare?: () => number,
  isLeader = false,
): { clock: HandClock; ticks: number[]; ticker: Ticker } => {
  const clock = new HandClock();
  const ticks: number[] = [];
  const ticker = new Ticker(
    10,
    clock,
    (run) => run(),
    (stalledMs) => ticks.push(stalledMs),
    ticksToSpare,
    () => isLeader,
  );
  ticker.start();
  return { clock, ticks, ticker };
};

it('ticks once per interval, and catches up after small delays', () => {
  const { clock, ticks } = setUp();
  clock.move(10);
  clock.move(35);
  clock.move(10);
  expect(ticks).toEqual([0, 0, 0, 0, 0]);
});

it('has one timer, also when an input comes between the end of a timer and its turn', () => {
  const clock = new HandClock();
  const turns: (() => void)[] = [];
  const ticker = new Ticker(
    10,
    clock,
    (run) => turns.push(run),
    () => undefined,
    () => 10,
  );
  ticker.start();
  clock.move(100);
  ticker.inTime(() => undefined);
  turns.shift()!();
  expect(clock.timers).toHaveLength(1);
});

it('ticks once after a stall, and reports its duration', () => {
  const { clock, ticks } = setUp();
  clock.move(2000);
  expect(ticks).toEqual([1990]);
  clock.move(10);
  expect(ticks).toEqual([1990, 0]);
});

it.each([
  [205, 0],
  [325, 225],
])('a leader whose heartbeat was due after 100 ms gets those ticks when it wakes after %i ms', (wakeMs, stalledMs) => {
  const { clock, ticks } = setUp(() => 10, true);
  clock.move(wakeMs);
  expect(ticks).toEqual([...Array<number>(9).fill(0), stalledMs]);
});

it('a follower gets one tick for its sleep and a stall together, and the sleep is not reported', () => {
  const { clock, ticks } = setUp(() => 10);
  clock.move(205);
  expect(ticks).toEqual([0]);
});

it('sleeps until a tick matters, and delivers those before it together', () => {
  let spare = 10;
  const { clock, ticks } = setUp(() => spare);
  clock.move(90);
  expect(ticks).toHaveLength(0);
  spare = 1;
  clock.move(10);
  expect(ticks).toHaveLength(10);
  clock.move(10);
  expect(ticks).toHaveLength(11);
});

it('delivers the ticks before an input, which can make the next one earlier', () => {
  let spare = 9;
  const { clock, ticks, ticker } = setUp(() => spare);
  clock.move(50);
  ticker.inTime(() => {
    expect(ticks).toHaveLength(5);
    spare = 2;
  });
  clock.move(10);
  expect(ticks).toHaveLength(5);
  clock.move(10);
  expect(ticks).toHaveLength(7);
});

it('does not wake while inputs come and no tick matters', () => {
  const { clock, ticks, ticker } = setUp(() => 40);
  for (let heartbeat = 0; heartbeat < 5; heartbeat++) {
    clock.move(100);
    expect(ticks).toHaveLength(10 * heartbeat);
    ticker.inTime(() => undefined);
  }
});

it('an input after a stall comes before the only tick', () => {
  const { clock, ticks, ticker } = setUp(() => 5);
  clock.now += 2000;
  ticker.inTime(() => expect(ticks).toEqual([]));
  clock.move(0);
  expect(ticks).toEqual([1950]);
});

it('does not tick after the stop', () => {
  const { clock, ticks, ticker } = setUp();
  ticker.stop();
  clock.move(100);
  expect(ticks).toEqual([]);
});
