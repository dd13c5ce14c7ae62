import type { Series } from './series';

/** As Consul, which adds up what happens for so long. */
export const INTERVAL_MS = 10_000;

/** What happened in ten seconds; gauges are those of now. */
export interface Interval {
  readonly startMs: number;
  readonly series: readonly Series[];
}

/** `2026-11-20 11:14:50 +0000 UTC`, as Go prints times. */
export function goTimestamp(wallMs: number): string {
  const text = new Date(wallMs).toISOString();
  return `${text.slice(0, 10)} ${text.slice(11, 19)} +0000 UTC`;
}
