import type { Clock } from '@tribune/platform';
import type { Profile } from './profiles';

const STEP_MS = 50;
const MINUTE_MS = 60_000;
const THINK_MS_MAX = 60;
const QUIET_THINK_MS_MAX = 20_000;

/** Frequency of faults and requests: constant, or one minute with many and several with few in turns. */
export class Phases {
  constructor(
    private readonly profile: Pick<Profile, 'pace' | 'quietMinutes'>,
    private readonly clock: Clock,
  ) {}

  /** Time until the next faults. */
  get stepMs(): number {
    return this.isQuiet ? MINUTE_MS : STEP_MS * this.profile.pace;
  }

  get thinkMsMax(): number {
    return this.isQuiet ? QUIET_THINK_MS_MAX : THINK_MS_MAX * this.profile.pace;
  }

  private get isQuiet(): boolean {
    const { quietMinutes } = this.profile;
    if (quietMinutes === 0) return false;
    return this.clock.monotonicMs() % ((quietMinutes + 1) * MINUTE_MS) >= MINUTE_MS;
  }
}
