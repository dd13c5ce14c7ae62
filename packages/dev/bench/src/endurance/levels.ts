import { median } from '../measure';

export type Point = readonly [minutes: number, value: number];

/** Between the two windows, a quantity may grow by this share, or by this amount if that is more. */
export const TOLERANCES = {
  'memory, MiB': { share: 0.1, amount: 0 },
  descriptors: { share: 0.1, amount: 5 },
  'disk, MiB': { share: 0.1, amount: 5 },
  'latency, ms': { share: 0.25, amount: 1 },
} as const;

export type Quantity = keyof typeof TOLERANCES;

/** Operations begin only in this first share of a run, so that the rest can show whether anything grows. */
export const BUSY_SHARE = 0.5;

export interface Level {
  readonly before: number;
  readonly last: number;
  readonly isLevel: boolean;
}

/** Compares the median of a run's last eighth with that of its sixth eighth. A window without samples is not level. */
export function levelOf(quantity: Quantity, points: readonly Point[], minutes: number): Level {
  const medianOf = (eighth: number): number =>
    median(points.filter(([at]) => Math.ceil((8 * at) / minutes) === eighth).map(([, value]) => value)) ?? NaN;
  const [before, last, { share, amount }] = [medianOf(6), medianOf(8), TOLERANCES[quantity]];
  return { before, last, isLevel: last - before <= Math.max(share * before, amount) };
}
