import type { Random } from '@tribune/platform';
import type { Leaf } from './leaf';

/** All services notice a new root at the same time. They ask for new certificates within this time. Milliseconds. */
const ROTATION_MS = 30_000;
const PAUSE_MS = 1_000;

/** Consul's: after 60 to 90 per cent of the time for which it is valid, at random, so that services are not renewed together. */
export function renewalMs(
  { validAfter, validBefore }: Pick<Leaf, 'validAfter' | 'validBefore'>,
  random: Random,
  nowMs: number,
): number {
  const fromMs = Date.parse(validAfter);
  const untilMs = Date.parse(validBefore);
  // Certificates are backdated, so one that ends with its CA can be due as soon as it is issued.
  const earliestMs = nowMs + Math.max((untilMs - nowMs) / 2, PAUSE_MS);
  return Math.max(fromMs + (untilMs - fromMs) * (0.6 + 0.3 * random.next()), earliestMs);
}

/** After a new root, and after a renewal that the servers could not do yet. */
export const spreadMs = (random: Random, longestMs = Infinity): number =>
  Math.min(ROTATION_MS, longestMs) * random.next();
