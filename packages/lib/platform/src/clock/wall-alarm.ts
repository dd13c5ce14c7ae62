import { untilBeat, type Clock, type Timer } from './clock';

/** Timers notice neither a suspension nor a corrected clock, so the wall clock is read this often. */
const CHECK_MS = 10_000;

/** Runs `callback` once when the wall clock has reached this Unix time in milliseconds, and never before. */
export function wallAlarm(clock: Clock, dueMs: number, callback: () => void): Timer {
  const arm = (): Timer =>
    clock.setTimer(Math.min(Math.max(dueMs - clock.wallMs(), 1), untilBeat(clock, CHECK_MS)), () => {
      if (clock.wallMs() >= dueMs) callback();
      else timer = arm();
    });
  let timer = arm();
  return { cancel: () => timer.cancel() };
}
