import { sleep, type Clock } from '@tribune/platform';
import type { View } from '@tribune/state-store';

/** A restarted server sends its state within this time, with or without a leader. */
const WAIT_MS = 5_000;

/**
 * Returns what waits a short time for a front end's first state. A read of an empty view asks for a leader instead, and during an
 * outage it would go on waiting for one after the state has arrived.
 */
export function firstStateOf(view: View, clock: Clock): () => Promise<unknown> | undefined {
  let arrived: Promise<void> | undefined;
  return () => {
    if (view.revision > 0 || view.isPartial) return undefined;
    return Promise.race([(arrived ??= view.atLeast(1)), sleep(clock, WAIT_MS)]);
  };
}
