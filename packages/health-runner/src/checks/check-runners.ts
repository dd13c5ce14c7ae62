import type { AddressGuard, Clock, Logger, Random } from '@tribune/platform';
import type { CheckDefinition } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { Observation } from '../core/check-state';
import type { HealthRunnerMetrics } from '../metrics';
import { TimerQueue } from '../schedule/timer-queue';
import { IntervalRunner } from '../schedule/interval-runner';
import { Slots } from '../schedule/slots';
import type { Probe } from './probe';
import { kindOf, outputBytesMaxOf, probeOf, type ProbeLimits } from './probe-of';
import { TtlCheck } from './ttl/ttl-check';

export interface CheckRunnersOptions extends ProbeLimits {
  readonly probesMax: number;
  /** For the definitions that have `isGuarded`. */
  readonly remoteGuard?: AddressGuard;
}

/** Receives the results of checks. Results of probes are subject to the thresholds, others (`direct`) are not. */
export type Report = (checkId: StoredName, observation: Observation, direct: boolean) => void;

export interface CheckRunnersCollaborators {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: HealthRunnerMetrics;
  readonly report: Report;
}

/** Runs all checks: probes at their intervals, and TTL periods. */
export class CheckRunners {
  private readonly timers: TimerQueue;
  private readonly slots: Slots;
  private readonly intervals = new Map<string, IntervalRunner>();
  private readonly ttls = new Map<string, TtlCheck>();

  constructor(
    private readonly options: CheckRunnersOptions,
    private readonly collaborators: CheckRunnersCollaborators,
  ) {
    this.timers = new TimerQueue(collaborators.clock);
    this.slots = new Slots(options.probesMax);
  }

  /**
   * Starts the check of the definition; replaces a running one with the same id. `firstWithinMs`: when a probe runs for the
   * first time, instead of within its interval.
   */
  start(definition: CheckDefinition, lastOutput = '', firstWithinMs?: number): void {
    this.stop(definition.checkId);
    const type = kindOf(definition);
    if (type === 'ttl') return this.startTtl(definition, lastOutput);
    const { options } = this;
    const guard = options.guard ?? (definition.isGuarded ? options.remoteGuard : undefined);
    const probe = probeOf(definition, { ...options, guard });
    if (probe) this.startProbe(definition, probe, type, firstWithinMs);
  }

  stop(checkId: string): void {
    this.intervals.get(checkId)?.stop();
    this.intervals.delete(checkId);
    this.ttls.get(checkId)?.stop();
    this.ttls.delete(checkId);
  }

  stopAll(): void {
    for (const id of [...this.intervals.keys(), ...this.ttls.keys()]) this.stop(id);
    this.timers.stop();
  }

  ttl(checkId: string): TtlCheck | undefined {
    return this.ttls.get(checkId);
  }

  private startTtl(definition: CheckDefinition, lastOutput: string): void {
    const { checkId, ttlNs } = definition;
    const outputBytesMax = outputBytesMaxOf(definition, this.options.outputBytesMax);
    const ttl = new TtlCheck(
      { ttlMs: ttlNs / 1e6, outputBytesMax },
      { timers: this.timers, report: (observation) => this.collaborators.report(checkId, observation, true) },
    );
    this.ttls.set(checkId, ttl);
    ttl.start(lastOutput);
  }

  /** Runs a probe at the interval of the definition. `type` is its name in the metrics. */
  startProbe(definition: CheckDefinition, probe: Probe, type: string, firstWithinMs?: number): void {
    this.stop(definition.checkId);
    const { metrics, report, random, logger } = this.collaborators;
    const { checkId, intervalNs } = definition;
    const runner = new IntervalRunner(
      { checkId, intervalMs: intervalNs / 1e6, firstWithinMs },
      {
        timers: this.timers,
        slots: this.slots,
        random,
        logger,
        probe,
        report: (observation) => {
          metrics.probed(type, observation.status);
          report(checkId, observation, false);
        },
      },
    );
    this.intervals.set(checkId, runner);
    runner.start();
  }
}
