import { SimClock } from '@tribune/testkit';
import { TimerQueue } from './timer-queue';

test('callbacks run at their time, with one timer', () => {
  const clock = new SimClock();
  const timers = new TimerQueue(clock);
  const ran: number[] = [];
  for (const delay of [30, 10, 20, 10]) timers.after(delay, () => ran.push(delay));
  expect(clock.pending).toBe(1);
  clock.advance(10);
  expect(ran).toEqual([10, 10]);
  clock.advance(100);
  expect([ran, clock.pending]).toEqual([[10, 10, 20, 30], 0]);
});

test('a callback may schedule another one', () => {
  const clock = new SimClock();
  const timers = new TimerQueue(clock);
  let count = 0;
  const again = (): void => {
    count++;
    timers.after(10, again);
  };
  timers.after(10, again);
  clock.advance(100);
  expect(count).toBe(10);
});

test('a stopped queue runs no callbacks', () => {
  const clock = new SimClock();
  const timers = new TimerQueue(clock);
  timers.after(10, () => expect('run').toBe('never'));
  timers.stop();
  clock.advance(100);
  expect(clock.pending).toBe(0);
});
