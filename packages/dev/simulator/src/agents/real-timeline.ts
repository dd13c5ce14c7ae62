import { systemClock, type Timer } from '@tribune/platform';
import { Timeline } from '../machine/timeline';

/** The seed chooses the faults and requests, but real time makes every run different. */
export class RealTimeline extends Timeline {
  private readonly startMs = systemClock.monotonicMs();

  override get nowMs(): number {
    return systemClock.monotonicMs() - this.startMs;
  }

  override after(delayMs: number, run: () => void): Timer {
    return systemClock.setTimer(delayMs, run);
  }
}
