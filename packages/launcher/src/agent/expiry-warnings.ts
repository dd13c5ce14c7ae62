import type { Clock, Startable, Timer } from '@tribune/platform';
import type { AgentSecurity } from '../composition/security';

const DAY_MS = 86_400_000;
/** A reload can bring other certificates, and timers stand still while a machine is suspended. */
const CHECK_MS = 60_000;

/** Repeats the warnings about certificates once a day, and at the moment at which one expires. */
export class ExpiryWarnings implements Startable {
  private timer: Timer | undefined;
  private warnedAtMs = 0;

  constructor(
    private readonly clock: Clock,
    private readonly security: Pick<AgentSecurity, 'certificates' | 'warnOfExpiry'>,
  ) {}

  async start(): Promise<void> {
    this.warnedAtMs = this.clock.wallMs();
    if (this.security.certificates.length > 0) this.check();
  }

  async stop(): Promise<void> {
    this.timer?.cancel();
  }

  private check(): void {
    const nowMs = this.clock.wallMs();
    if (nowMs >= this.dueMs()) {
      this.warnedAtMs = nowMs;
      this.security.warnOfExpiry();
    }
    this.timer = this.clock.setTimer(Math.min(this.dueMs() - nowMs, CHECK_MS), () => this.check());
  }

  private dueMs(): number {
    const expiries = this.security.certificates.map(({ expiryMs }) => expiryMs);
    return Math.min(this.warnedAtMs + DAY_MS, ...expiries.filter((ms) => ms > this.warnedAtMs));
  }
}
