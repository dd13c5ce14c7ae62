import type { Clock, Logger, Timer } from '@tribune/platform';

const LATE_MS = 5_000;
const LOG_INTERVAL_MS = 60_000;

interface Delay {
  readonly check: string;
  readonly reason: string;
  readonly dueMs: number;
}

/** Knows the checks whose result is late, for the metrics and the log. */
export class Overdue {
  private readonly delays = new Map<object, Delay>();
  private timer: Timer | undefined;

  constructor(
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {}

  get count(): number {
    return this.late().length;
  }

  note(runner: object, check: string, reason: string, dueMs: number): void {
    if (!this.delays.has(runner)) this.delays.set(runner, { check, reason, dueMs });
    this.timer ??= this.clock.setTimer(LATE_MS, () => this.review());
  }

  clear(runner: object): void {
    this.delays.delete(runner);
  }

  stop(): void {
    this.timer?.cancel();
    this.timer = undefined;
  }

  private late(): readonly Delay[] {
    const nowMs = this.clock.monotonicMs();
    return [...this.delays.values()].filter(({ dueMs }) => nowMs - dueMs >= LATE_MS);
  }

  private review(): void {
    const late = this.late();
    const [first] = late;
    if (first) this.logger.warn('Checks are overdue', { count: late.length, check: first.check, reason: first.reason });
    const delayMs = first ? LOG_INTERVAL_MS : LATE_MS;
    this.timer = this.delays.size > 0 ? this.clock.setTimer(delayMs, () => this.review()) : undefined;
  }
}
