import { sleep, type Clock } from '@tribune/platform';

export type Follow = (listener: () => void) => () => void;

/** Tells listeners that something has changed. */
export class Changes {
  private readonly listeners = new Set<() => void>();

  readonly follow: Follow = (listener) => {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  };

  notify(): void {
    for (const listener of this.listeners) listener();
  }
}

/** Checks a condition after each change, and returns whether it has held within the time limit. */
export async function until(holds: () => boolean, follow: Follow, clock: Clock, limitMs: number): Promise<boolean> {
  if (!holds()) await sleep(clock, limitMs, undefined, (wake) => follow(() => holds() && wake()));
  return holds();
}
