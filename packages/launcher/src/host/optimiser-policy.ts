/** Share of one processor, for all threads. A leader of three idle servers needs half of it. */
const WORKING = 0.04;
/** After so many calls without work an agent is idle. */
const IDLE_CHECKS = 10;

/**
 * When V8 may optimise functions. When idle, it would do so with heartbeats and probes, for little gain: its code and its
 * threads keep some MiB for good. What is optimised stays so. It is asked in regular intervals.
 */
export class OptimiserPolicy {
  private idleChecks = 0;

  /** @param processorShare since the last call */
  optimises(processorShare: number): boolean {
    this.idleChecks = processorShare > WORKING ? 0 : this.idleChecks + 1;
    return this.idleChecks < IDLE_CHECKS;
  }
}
