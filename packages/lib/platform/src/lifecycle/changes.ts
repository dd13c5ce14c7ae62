import { sleep, type Clock } from '../clock/clock';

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
export async function holdsWithin(
  holds: () => boolean,
  follow: Follow,
  clock: Clock,
  limitMs: number,
): Promise<boolean> {
  if (!holds()) await sleep(clock, limitMs, undefined, (wake) => follow(() => holds() && wake()));
  return holds();
}

/** Resolves when a condition holds after a change, or the signal aborts. */
export function until(holds: () => boolean, follow: Follow, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (!holds() && !signal?.aborted) return;
      unfollow();
      signal?.removeEventListener('abort', check);
      resolve();
    };
    const unfollow = follow(check);
    signal?.addEventListener('abort', check);
    check();
  });
}
