import { systemClock } from './clock';

/**
 * Measures computing time: elapsed time without the time in which other programs ran. It includes other threads of this process,
 * so the result can be too high, but never above the elapsed time.
 */
export class Stopwatch {
  private atMs = systemClock.monotonicMs();
  private cpuUs = cpuUsage();

  /** Time since the last call, or since the start. Milliseconds. */
  lap(): number {
    const atMs = systemClock.monotonicMs();
    const cpuUs = cpuUsage();
    const computedMs = Math.min(atMs - this.atMs, (cpuUs - this.cpuUs) / 1000);
    this.atMs = atMs;
    this.cpuUs = cpuUs;
    return computedMs;
  }
}

function cpuUsage(): number {
  const { user, system } = process.cpuUsage();
  return user + system;
}
