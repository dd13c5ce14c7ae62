import { readFileSync } from 'node:fs';

/** Linux reports CPU time in hundredths of a second (USER_HZ; proc(5), time(7)). */
const TICKS_PER_SECOND = 100;

/** CPU time of a process so far, all threads, user and system, in seconds. */
export function cpuSeconds(pid: number): number {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  // The name in parentheses can contain spaces and parentheses, so fields are counted after it (state is field 3).
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const [utime, stime] = [fields[14 - 3], fields[15 - 3]];
  return (Number(utime) + Number(stime)) / TICKS_PER_SECOND;
}

export const median = (values: readonly number[]): number => [...values].sort((a, b) => a - b)[values.length >> 1]!;

/** The smallest value that at least `percent` of all do not exceed (nearest rank). */
export function percentile(values: ArrayLike<number>, percent: number): number {
  return Float64Array.from(values).sort()[Math.max(0, Math.ceil((percent / 100) * values.length) - 1)] ?? NaN;
}

/** Keeps every latency, so that percentiles are exact. 8 bytes each: a minute at 50,000 per second is 24 MB. */
export class Latencies {
  private values = new Float64Array(1 << 16);
  count = 0;

  add(ms: number): void {
    if (this.count === this.values.length) this.grow();
    this.values[this.count++] = ms;
  }

  percentile(percent: number): number {
    return percentile(this.values.subarray(0, this.count), percent);
  }

  private grow(): void {
    const larger = new Float64Array(this.values.length * 2);
    larger.set(this.values);
    this.values = larger;
  }
}
