import { isDeepStrictEqual } from 'node:util';
import type { AddressGuard } from '@tribune/platform';
import { EMPTY_CHECK_DEFINITION, type CheckDefinition } from '@tribune/model';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import { NO_THRESHOLDS, type Observation } from '../core/check-state';
import type { HealthRunnerMetrics } from '../metrics';
import { IntervalRunner } from '../schedule/interval-runner';
import type { Schedule } from '../schedule/schedule';
import { timeoutMsOf, type Probe } from './probe';
import { kindOf, outputBytesMaxOf, probeOf, type ProbeLimits } from './probe-of';
import { SCRIPT_TIMEOUT_MS } from './script/script-probe';
import { TtlCheck } from './ttl/ttl-check';

export interface CheckRunnersOptions extends ProbeLimits {
  /** For the definitions that have `isGuarded`. */
  readonly remoteGuard?: AddressGuard;
}

/**
 * Receives the results of checks, and returns whether the check should be retried sooner. Results of probes are subject to the
 * thresholds, others (`direct`) are not.
 */
export type Report = (checkId: StoredName, observation: Observation, direct: boolean) => boolean;

export interface CheckRunnersCollaborators {
  readonly schedule: Schedule;
  readonly metrics: HealthRunnerMetrics;
  readonly report: Report;
}

/** These fields do not change what a check does, or when. */
const DESCRIPTIVE = {
  ...NO_THRESHOLDS,
  name: '',
  notes: '',
  status: '',
  token: '',
  serviceId: NO_NAME,
  deregisterCriticalServiceAfterNs: 0,
};

/** Whether an edit leaves a check's runs as they are. A stored definition lacks the members that are undefined. */
export const runsAlike = (a: CheckDefinition, b: CheckDefinition): boolean =>
  a === b ||
  isDeepStrictEqual(
    { ...EMPTY_CHECK_DEFINITION, ...a, ...DESCRIPTIVE },
    { ...EMPTY_CHECK_DEFINITION, ...b, ...DESCRIPTIVE },
  );

/** Runs checks: probes at their intervals, and TTL periods. */
export class CheckRunners {
  private readonly intervals = new Map<string, { definition: CheckDefinition; runner: IntervalRunner }>();
  private readonly ttls = new Map<string, TtlCheck>();

  constructor(
    private readonly options: CheckRunnersOptions,
    private readonly collaborators: CheckRunnersCollaborators,
  ) {}

  /**
   * Runs the probe of a definition from now on. A check that already runs in the same way keeps its schedule.
   * @param dueInMs when the run is due that an earlier process has planned
   */
  start(definition: CheckDefinition, dueInMs?: number): void {
    const before = this.intervals.get(definition.checkId);
    if (before && runsAlike(before.definition, definition)) return;
    const { options } = this;
    const guard = options.guard ?? (definition.isGuarded ? options.remoteGuard : undefined);
    const probe = probeOf(definition, { ...options, guard });
    if (probe) this.startProbe(definition, probe, kindOf(definition), dueInMs);
    else this.stop(definition.checkId);
  }

  /** Runs a probe at the interval of the definition. `type` is its name in the metrics. */
  startProbe(definition: CheckDefinition, probe: Probe, type: string, dueInMs = 0): void {
    const { metrics, report, schedule } = this.collaborators;
    const { checkId, intervalNs, timeoutNs } = definition;
    const plannedInMs = this.dueInMs(checkId) ?? 0;
    this.stop(checkId);
    const count = metrics.probesOf(type);
    const runner = new IntervalRunner(
      {
        checkId,
        probe,
        intervalMs: intervalNs / 1e6,
        timeoutMs: timeoutMsOf(timeoutNs, type === 'script' || type === 'docker' ? SCRIPT_TIMEOUT_MS : undefined),
        report(observation) {
          count(observation.status);
          return report(checkId, observation, false);
        },
      },
      schedule,
    );
    this.intervals.set(checkId, { definition, runner });
    if (dueInMs > 0) runner.resume(dueInMs);
    // A check that changes again and again must still get its turn.
    else runner.start(plannedInMs > 0 ? plannedInMs : undefined);
  }

  /**
   * Watches a TTL from now on. One that is already watched keeps its last heartbeat.
   * @param leftMs what an earlier process has left of it
   */
  startTtl(definition: CheckDefinition, lastOutput: string, leftMs?: number): void {
    const { schedule, report } = this.collaborators;
    const { checkId, ttlNs } = definition;
    const options = { ttlMs: ttlNs / 1e6, outputBytesMax: outputBytesMaxOf(definition, this.options.outputBytesMax) };
    const known = this.ttls.get(checkId);
    if (known) return known.redefine(options);
    this.stop(checkId);
    const ttl = new TtlCheck(options, schedule, (observation) => void report(checkId, observation, true));
    this.ttls.set(checkId, ttl);
    ttl.start(lastOutput, leftMs);
  }

  stop(checkId: string): void {
    this.intervals.get(checkId)?.runner.stop();
    this.intervals.delete(checkId);
    this.ttls.get(checkId)?.stop();
    this.ttls.delete(checkId);
  }

  stopAll(): void {
    for (const id of [...this.intervals.keys(), ...this.ttls.keys()]) this.stop(id);
  }

  ttl(checkId: string): TtlCheck | undefined {
    return this.ttls.get(checkId);
  }

  /** Returns the time until a probe's next run, which is negative during a run. */
  dueInMs(checkId: string): number | undefined {
    const running = this.intervals.get(checkId);
    return running && running.runner.dueMs - this.collaborators.schedule.clock.monotonicMs();
  }
}
