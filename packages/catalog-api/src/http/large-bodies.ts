import type { EventEmitter } from 'node:events';
import { systemClock, withinHeap, type Clock, type Timer } from '@tribune/platform';

/** Shorter bodies never wait. */
export const LARGE_BODY_BYTES = 16_384;
/** A request that takes longer, such as a blocking query, no longer holds the others back. */
const HOLD_MS_MAX = 5_000;

/**
 * Lets only a few large request bodies be decoded and handled at a time. A body that waits is not on the heap, while a decoded one can
 * take fifty times its size there.
 */
export class LargeBodies {
  private readonly waiting = new Set<{ readonly bytes: number; readonly start: () => void }>();
  private bytes = 0;

  constructor(
    private readonly bytesMax: number,
    private readonly clock: Clock,
  ) {}

  /** Resolves when it is the turn of a body, which lasts until the end of its response. Gives false if the client has left. */
  turn(bytes: number, response: Pick<EventEmitter, 'once'>): Promise<boolean> {
    return new Promise((resolve) => {
      let state: 'waiting' | 'running' | 'over' = 'waiting';
      let timer: Timer | undefined;
      const start = (): void => {
        state = 'running';
        timer = this.clock.setTimer(HOLD_MS_MAX, end);
        resolve(true);
      };
      const end = (): void => {
        if (state === 'running') this.bytes -= bytes;
        state = 'over';
        timer?.cancel();
        this.waiting.delete(waiter);
        this.startNext();
        resolve(false);
      };
      const waiter = { bytes, start };
      response.once('finish', end).once('close', end);
      this.waiting.add(waiter);
      this.startNext();
    });
  }

  private startNext(): void {
    for (const next of this.waiting) {
      if (this.bytes > 0 && this.bytes + next.bytes > this.bytesMax) return;
      this.waiting.delete(next);
      this.bytes += next.bytes;
      next.start();
    }
  }
}

export const largeBodies = new LargeBodies(withinHeap(Infinity, 1 / 256), systemClock);
