import { messageOf } from '@tribune/platform';
import type { Observation } from '../core/check-state';
import { critical, type Probe } from '../checks/probe';
import type { Deadline } from './deadline-heap';
import type { FirstRun } from './first-runs';
import type { Place } from './places';
import type { Schedule } from './schedule';

/** Consul's minimum interval. */
const INTERVAL_MS_MIN = 1_000;
/** A run that lasts longer needs a place among the slow ones. */
const SLOW_MS = 500;
/** After its timeout a probe gets this long to say at which stage it has failed. */
const GRACE_MS = 2_000;
/** Before its first success, a check waits for this share of its age, and at least for this time. */
const RETRY = { share: 1 / 4, minMs: 5_000 };
/** Without descriptors a failure says nothing about the target. It still counts in the end, or a dead one could stay passing. */
const SHORTAGE = { retryMs: 1_000, patienceMs: 60_000 };
/**
 * Runs begin on multiples of a beat, because waking the process costs more than a run. A long beat must be a small part of the
 * interval, and have so few runs that they do not hold up requests.
 */
const BEAT = { shortMs: 100, longMs: [1_000, 500], shareMax: 1 / 10, runsMax: 50 };

const NO_DESCRIPTORS = 'the agent has too few open files; raise the limit (LimitNOFILE, ulimit -n)';
const NO_RESULT = 'the check gave no result within its timeout';

export interface IntervalRunnerOptions {
  /** Its name in the log. */
  readonly checkId: string;
  readonly intervalMs: number;
  readonly timeoutMs: number;
  readonly probe: Probe;
  /** Receives each result, and returns whether the check should be retried sooner than its interval says. */
  readonly report: (observation: Observation) => boolean;
}

/**
 * Runs a probe repeatedly, one interval after the end of each run, so that runs never overlap. Each run ends in time, even if its
 * probe never settles.
 *
 *     due ──► place ──► running ──► after SLOW_MS: a slow place, or begin again when there is one
 *                          │                 │ after the timeout and the grace: cut off
 *                          └──► result ◄─────┘
 */
export class IntervalRunner {
  /** The next run, or the next step of the present one. */
  private timer: Deadline | undefined;
  private first: FirstRun | undefined;
  private place: Place | undefined;
  private running: AbortController | undefined;
  private isSlow = false;
  private isInCrowd = false;
  private isStopped = false;
  private shortSinceMs: number | undefined;
  private readonly startedMs: number;
  /** The monotonic time of the next run, or of the present one. */
  dueMs = 0;

  constructor(
    private readonly options: IntervalRunnerOptions,
    private readonly schedule: Schedule,
  ) {
    this.startedMs = schedule.clock.monotonicMs();
  }

  /** Runs the check within a few seconds, and within `limitMs` if that is sooner. */
  start(limitMs = Infinity): void {
    this.first = this.schedule.firstRuns.add(this.intervalMs);
    this.isInCrowd = this.first.isInCrowd;
    this.plan(Math.min(this.first.delayMs, limitMs));
  }

  /** Continues the schedule of an earlier process. */
  resume(delayMs: number): void {
    this.plan(Math.min(delayMs, this.intervalMs));
  }

  stop(): void {
    this.isStopped = true;
    this.first?.end();
    this.abandon();
    this.schedule.overdue.clear(this);
    this.options.probe.close?.();
  }

  private get intervalMs(): number {
    return Math.max(INTERVAL_MS_MIN, this.options.intervalMs);
  }

  private plan(delayMs: number): void {
    this.dueMs = this.schedule.clock.monotonicMs() + delayMs;
    this.timer = this.schedule.timers.at(this.dueMs, () => this.enter());
  }

  private enter(): void {
    const { places, overdue } = this.schedule;
    this.first?.end();
    this.first = undefined;
    const lane = this.isSlow ? places.slow : places.quick;
    this.place = lane.take();
    if (this.place) return this.run();
    overdue.note(this, this.options.checkId, NO_DESCRIPTORS, this.dueMs);
    this.place = lane.await(() => {
      overdue.clear(this);
      this.run();
    });
  }

  private run(): void {
    const running = (this.running = new AbortController());
    const { timers, clock } = this.schedule;
    const beganMs = clock.monotonicMs();
    this.timer = timers.after(SLOW_MS, () => this.slowDown(beganMs));
    void this.look(running.signal).then((observation) => {
      if (this.running !== running) return;
      this.isSlow = clock.monotonicMs() - beganMs >= SLOW_MS;
      this.settle(observation);
    });
  }

  private async look(signal: AbortSignal): Promise<Observation> {
    try {
      return await this.options.probe.run(signal);
    } catch (thrown) {
      return critical(messageOf(thrown));
    }
  }

  private slowDown(beganMs: number): void {
    const { places, timers } = this.schedule;
    if (!this.isSlow) {
      this.isSlow = true;
      const place = places.slow.take();
      if (!place) {
        this.abandon();
        return this.enter();
      }
      this.place?.leave();
      this.place = place;
    }
    // The grace has a timer of its own, so that after a pause of the process the probe's timer still comes first.
    this.timer = timers.at(beganMs + this.options.timeoutMs, () => {
      this.timer = timers.after(GRACE_MS, () => this.cutOff());
    });
  }

  private cutOff(): void {
    this.abandon();
    this.schedule.overdue.note(this, this.options.checkId, NO_RESULT, this.dueMs);
    this.publish(critical(NO_RESULT));
  }

  private settle(observation: Observation): void {
    const { overdue, clock, lacksDescriptors } = this.schedule;
    const isShort = observation.status === 'critical' && lacksDescriptors();
    this.running = undefined;
    this.abandon();
    this.shortSinceMs = isShort ? (this.shortSinceMs ?? clock.monotonicMs()) : undefined;
    if (this.shortSinceMs === undefined) overdue.clear(this);
    else {
      overdue.note(this, this.options.checkId, NO_DESCRIPTORS, this.shortSinceMs);
      if (clock.monotonicMs() - this.shortSinceMs < SHORTAGE.patienceMs) return this.plan(SHORTAGE.retryMs);
    }
    this.publish(observation);
  }

  /** Ends the present run or wait. A later result of its probe is ignored. */
  private abandon(): void {
    const { running, place } = this;
    this.running = this.place = undefined;
    this.timer?.cancel();
    running?.abort();
    place?.leave();
  }

  private publish(observation: Observation): void {
    const isRetried = this.options.report(observation);
    if (this.isStopped) return;
    const nowMs = this.schedule.clock.monotonicMs();
    const dueMs = nowMs + (isRetried ? this.retryMs(nowMs) : this.regularMs());
    const beatMs = this.beatMs();
    this.plan(Math.floor(dueMs / beatMs) * beatMs - nowMs);
  }

  private beatMs(): number {
    const share = Math.min(BEAT.shareMax, BEAT.runsMax / this.schedule.timers.size);
    return BEAT.longMs.find((ms) => ms <= share * this.intervalMs) ?? BEAT.shortMs;
  }

  private retryMs(nowMs: number): number {
    return Math.min(this.intervalMs, Math.max(RETRY.minMs, RETRY.share * (nowMs - this.startedMs)));
  }

  /** Checks that began in a crowd spread out over their interval once, or they would stay together. */
  private regularMs(): number {
    if (!this.isInCrowd) return this.intervalMs;
    this.isInCrowd = false;
    return INTERVAL_MS_MIN + this.schedule.random.next() * (this.intervalMs - INTERVAL_MS_MIN);
  }
}
