import type { Observation } from '../../core/check-state';
import { truncateHead } from '../../core/output';
import { critical } from '../probe';
import type { Deadline } from '../../schedule/deadline-heap';
import type { Schedule } from '../../schedule/schedule';

export interface TtlCheckOptions {
  readonly ttlMs: number;
  readonly outputBytesMax: number;
}

const EXPIRED = 'TTL expired';
const LAST_OUTPUT = ' (last output before timeout follows): ';

/** A check whose status is set by updates; it becomes critical when none arrives within the TTL. */
export class TtlCheck {
  private deadline: Deadline | undefined;
  private lastOutput = '';
  /** When the TTL began, on the monotonic clock and on the wall clock. */
  private since = { monotonicMs: 0, wallMs: 0 };

  constructor(
    private options: TtlCheckOptions,
    private readonly schedule: Pick<Schedule, 'timers' | 'clock'>,
    private readonly report: (observation: Observation) => void,
  ) {}

  /** The deadline on the wall clock, for the next process. */
  get expiresAtMs(): number {
    return this.since.wallMs + this.options.ttlMs;
  }

  /** Returns the output of the last heartbeat once the TTL has expired, and undefined before. */
  get outputBeforeExpiry(): string | undefined {
    return this.dueMs <= this.schedule.clock.monotonicMs() ? this.lastOutput : undefined;
  }

  private get dueMs(): number {
    return this.since.monotonicMs + this.options.ttlMs;
  }

  /** `lastOutput` from before a restart is included in the output after the TTL has expired. */
  start(lastOutput: string, leftMs = Infinity): void {
    this.lastOutput = lastOutput;
    this.renew(Math.max(0, this.options.ttlMs - leftMs));
  }

  stop(): void {
    this.deadline?.cancel();
  }

  /** A new TTL counts from the last heartbeat. */
  redefine(options: TtlCheckOptions): void {
    const isSame = options.ttlMs === this.options.ttlMs;
    this.options = options;
    if (!isSame) this.arm();
  }

  /** Sets the status and restarts the TTL; returns the published result. */
  set(status: string, output: string): Observation {
    this.lastOutput = truncateHead(output, this.options.outputBytesMax);
    const observation = { status, output: this.lastOutput };
    this.report(observation);
    this.renew();
    return observation;
  }

  /** Restarts the TTL, of which `usedMs` have passed. */
  renew(usedMs = 0): void {
    const { clock } = this.schedule;
    this.since = { monotonicMs: clock.monotonicMs() - usedMs, wallMs: Math.round(clock.wallMs() - usedMs) };
    this.arm();
  }

  private arm(): void {
    const { timers, clock } = this.schedule;
    const { dueMs } = this;
    this.deadline?.cancel();
    if (dueMs <= clock.monotonicMs()) this.expire();
    else this.deadline = timers.at(dueMs, () => this.expire());
  }

  private expire(): void {
    this.report(critical(this.lastOutput === '' ? EXPIRED : EXPIRED + LAST_OUTPUT + this.lastOutput));
  }
}
