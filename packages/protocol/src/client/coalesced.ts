import type { Clock, Timer } from '@tribune/platform';

/** Callers get `late` when the first of those that share their request has waited for `waitMs`. */
export interface WaitLimit<T> {
  readonly clock: Clock;
  readonly waitMs: () => number;
  readonly late: T;
}

/** These callers share one request. */
class Group<T> {
  readonly answer: Promise<T>;
  resolve!: (value: T) => void;
  reject!: (error: unknown) => void;
  timer: Timer | undefined;

  constructor() {
    this.answer = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
  }
}

/**
 * Shares requests whose answer must be newer than the call: one request is in progress at a time, for all callers that waited before
 * it began. Later callers wait for the next one.
 */
export class Coalesced<T> {
  private waiting: Group<T> | undefined;
  private isBusy = false;

  /** @param limit @default callers wait as long as it takes */
  constructor(
    private readonly ask: () => Promise<T> | T,
    private readonly limit?: WaitLimit<T>,
  ) {}

  get(): Promise<T> {
    // The request begins at the end of the turn, so that all callers of this turn share it.
    if (!this.isBusy) setImmediate(() => void this.run());
    this.isBusy = true;
    return (this.waiting ??= this.newGroup()).answer;
  }

  private newGroup(): Group<T> {
    const group = new Group<T>();
    const { limit } = this;
    group.timer = limit?.clock.setTimer(limit.waitMs(), () => {
      if (this.waiting === group) this.waiting = undefined;
      group.resolve(limit.late);
    });
    return group;
  }

  private async run(): Promise<void> {
    for (let group = this.waiting; group; group = this.waiting) {
      this.waiting = undefined;
      try {
        group.resolve(await this.ask());
      } catch (error) {
        group.reject(error);
      }
      group.timer?.cancel();
    }
    this.isBusy = false;
  }
}
