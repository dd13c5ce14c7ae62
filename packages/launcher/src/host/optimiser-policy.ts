/** Share of one processor, for all threads. A leader of three servers at rest needs half of it. */
const WORKING = 0.04;
/** After so many calls without work an agent rests. */
const RESTING_CHECKS = 10;

/**
 * When V8 may optimise functions. At rest it would do so with heartbeats and probes, for little gain: its code and its
 * threads keep some MiB for good. What is optimised stays so. It is asked in regular intervals.
 */
export class OptimiserPolicy {
  private restingChecks = 0;

  /** @param processorShare since the last call */
  optimises(processorShare: number): boolean {
    this.restingChecks = processorShare > WORKING ? 0 : this.restingChecks + 1;
    return this.restingChecks < RESTING_CHECKS;
  }
}
