import {
  firstNotReady,
  listenErrorText,
  messageOf,
  sleep,
  type Clock,
  type Logger,
  type Metrics,
  type Readiness,
  type Startable,
} from '@tribune/platform';
import { ProcessKilledError } from '../components/child-process';
import type { Component } from '../components/component';

const FIRST_MS = 100;
const LONGEST_MS = 10_000;
/** After this time without a failure the delay starts again at its minimum. */
const HEALTHY_AFTER_MS = 30_000;
/** For one component to stop. What it waits for, such as a machine that is gone, must not hold the agent. */
const STOP_MAX_MS = 3_000;
/** A process that is killed this many times before it is first ready probably cannot start, for example for lack of memory. */
const STARTUP_ATTEMPTS_MAX = 3;

interface Retry {
  readonly attempt: number;
  readonly pauseMs: number;
}

/** The delay before a restart: 100 ms, doubled up to 10 s. */
class BackOff {
  private attempt = 0;
  private startedMs = 0;

  constructor(private readonly clock: Clock) {}

  started(): void {
    this.startedMs = this.clock.monotonicMs();
  }

  next(): Retry {
    if (this.clock.monotonicMs() - this.startedMs >= HEALTHY_AFTER_MS) this.attempt = 0;
    this.attempt += 1;
    return { attempt: this.attempt, pauseMs: Math.min(LONGEST_MS, FIRST_MS * 2 ** (this.attempt - 1)) };
  }
}

export interface SupervisorCollaborators {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/** One component, or several that start and stop together. */
export type Step = Component | readonly Component[];

const partsOf = (step: Step): readonly Component[] => ('start' in step ? [step] : step);

/**
 * Starts components in order, restarts failed ones with growing delays, and stops them in reverse order. If the first start of
 * a component fails, the agent stops with the reason, for example a port that is already in use. A process that is
 * killed during that start is restarted instead, because other components may already serve requests.
 */
export class Supervisor implements Startable {
  private readonly started: (readonly Component[])[] = [];
  private readonly restarting = new Map<Component, Promise<void>>();
  private readonly stopping = new AbortController();
  private readonly restarts;

  constructor(
    private readonly steps: readonly Step[],
    private readonly collaborators: SupervisorCollaborators,
  ) {
    this.restarts = collaborators.metrics.counter('tribune_launcher_restarts_total', 'Restarts of failed components', [
      'component',
    ]);
  }

  /** Rejects with the first failure, after stopping what had started. */
  async start(): Promise<void> {
    for (const step of this.steps) {
      if (this.stopping.signal.aborted) return;
      const components = partsOf(step);
      this.started.push(components);
      await Promise.all(components.map((component) => this.startFirst(component))).catch(async (error: unknown) => {
        await this.stop();
        throw error;
      });
    }
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    await this.inTime(Promise.all(this.restarting.values()));
    for (const components of this.started.splice(0).reverse())
      await Promise.all(components.map((component) => this.stopComponent(component)));
  }

  /** Ready when every component is; otherwise the first that is not, and why. An ignored component's workers are ignored, too. */
  readiness(ignored?: string): Readiness {
    const components = this.steps.flatMap(partsOf).filter(({ name }) => name.split(' ')[0] !== ignored);
    return firstNotReady(...components.map((component) => component.readiness()));
  }

  private async startFirst(component: Component): Promise<void> {
    const { logger, clock } = this.collaborators;
    const beganMs = clock.monotonicMs();
    await this.startComponent(component).catch((error: unknown) => {
      throw new Error(`${component.name}: ${listenErrorText(error)}`, { cause: error });
    });
    logger.debug('component started', { component: component.name, ms: Math.round(clock.monotonicMs() - beganMs) });
  }

  private async stopComponent(component: Component): Promise<void> {
    const { logger, clock } = this.collaborators;
    const beganMs = clock.monotonicMs();
    const problem = await this.inTime(component.stop().then(() => undefined, messageOf));
    const ms = Math.round(clock.monotonicMs() - beganMs);
    if (problem === undefined) return logger.debug('component stopped', { component: component.name, ms });
    logger.warn('component did not stop cleanly', { component: component.name, reason: problem });
  }

  /** The outcome of `work`, or that it takes too long. */
  private async inTime<T>(work: Promise<T>): Promise<T | string> {
    const done = new AbortController();
    const late = sleep(this.collaborators.clock, STOP_MAX_MS, done.signal).then(
      () => `still busy after ${STOP_MAX_MS} ms`,
    );
    return Promise.race([work, late]).finally(() => done.abort());
  }

  private async startComponent(component: Component): Promise<void> {
    const backOff = new BackOff(this.collaborators.clock);
    const start = (): Promise<void> => {
      backOff.started();
      return component.start((reason) => this.scheduleRestart(component, reason, backOff, start));
    };
    for (let attempt = 1; ; attempt++) {
      try {
        return await start();
      } catch (error) {
        const mayRetry = error instanceof ProcessKilledError && attempt < STARTUP_ATTEMPTS_MAX;
        if (!mayRetry || this.stopping.signal.aborted) throw error;
        if (!(await this.prepareRestart(component, error, backOff.next()))) throw error;
      }
    }
  }

  private scheduleRestart(component: Component, reason: Error, backOff: BackOff, start: () => Promise<void>): void {
    if (this.stopping.signal.aborted || this.restarting.has(component)) return;
    const restart = this.restart(component, reason, backOff, start).finally(() => this.restarting.delete(component));
    this.restarting.set(component, restart);
  }

  private async restart(
    component: Component,
    failure: Error,
    backOff: BackOff,
    start: () => Promise<void>,
  ): Promise<void> {
    const { logger } = this.collaborators;
    let reason: unknown = failure;
    while (!this.stopping.signal.aborted) {
      const retry = backOff.next();
      if (!(await this.prepareRestart(component, reason, retry))) return;
      try {
        await start();
        return logger.info('component restarted', { component: component.name, attempt: retry.attempt });
      } catch (error) {
        reason = error;
      }
    }
  }

  /** Logs the failure, waits, and cleans up after the component. Returns false if the supervisor was stopped meanwhile. */
  private async prepareRestart(component: Component, reason: unknown, retry: Retry): Promise<boolean> {
    const { logger, clock } = this.collaborators;
    const { signal } = this.stopping;
    logger.error('component failed, restarting', { component: component.name, reason: messageOf(reason), ...retry });
    await sleep(clock, retry.pauseMs, signal);
    if (signal.aborted) return false;
    this.restarts.inc({ component: component.name });
    await component
      .stop()
      .catch((error: unknown) =>
        logger.warn('component did not stop cleanly', { component: component.name, reason: messageOf(error) }),
      );
    return !signal.aborted;
  }
}
