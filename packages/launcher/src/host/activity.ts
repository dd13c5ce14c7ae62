/** What a process has done in the last second. */
export interface Load {
  /** The share of the time in which the event loop worked. */
  readonly utilization: number;
  /** The share of one CPU core, for all threads. */
  readonly cpuShare: number;
  /** Packets, connections and finished file operations. */
  readonly ioEvents: number;
}

/** An agent is `serving` under any load whose clients would notice a pause. */
export type Activity = 'idle' | 'serving' | 'busy';

/** From this utilization on, throughput matters more than memory. */
const BUSY = 0.6;
/** The leader of three idle servers has half of each. */
const SERVING_CPU = 0.04;
const SERVING_EVENTS = 30;
/** Requests that come in bursts need the heap and the code that they had before, so an activity lasts for this many checks. */
const LASTS_CHECKS = 10;

/** Classifies the load of a process. It is asked once per second. */
export class ActivityMeter {
  private sinceBusy = LASTS_CHECKS;
  private sinceServing = 0;

  next({ utilization, cpuShare, ioEvents }: Load): Activity {
    this.sinceBusy = utilization > BUSY ? 0 : this.sinceBusy + 1;
    this.sinceServing = cpuShare > SERVING_CPU || ioEvents > SERVING_EVENTS ? 0 : this.sinceServing + 1;
    if (this.sinceBusy < LASTS_CHECKS) return 'busy';
    return this.sinceServing < LASTS_CHECKS ? 'serving' : 'idle';
  }
}
