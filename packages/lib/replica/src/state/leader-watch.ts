import { sleep, type Clock, type Timer } from '@tribune/platform';
import { rateLimitReason, type StateApi } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import type { Fence } from './fence';
import { noLeader, type StateError } from './state-error';

/** Each check wakes an idle agent. */
const CHECK_MS = 2_000;
/** A server that has not heard from its leader for this long is suspect. */
const SILENT_MS = 2_000;
/** The pause after a fence that succeeded. */
const PAUSE_MS = 5_000;
/** A fence gets this much longer than requests wait for a leader. */
const MARGIN_MS = 1_000;

/**
 * Tells waiting reads that the view no longer follows a leader, so that they would miss changes. A healthy view costs no
 * message. A suspect one must pass a fence, which outlasts an election like any other read.
 */
export class LeaderWatch {
  private readonly listeners = new Set<(error: StateError) => void>();
  private timer: Timer | undefined;
  private probe: Promise<boolean> | undefined;

  constructor(
    private readonly state: Pick<StateApi, 'status'>,
    private readonly view: Pick<View, 'isUnconfirmed'>,
    private readonly fence: Pick<Fence, 'pass'>,
    private readonly clock: Clock,
    private readonly options: { readonly leaderHoldMs: number },
  ) {}

  /** Calls `lost` at most once. The returned function cancels that. */
  add(lost: (error: StateError) => void): () => void {
    this.listeners.add(lost);
    this.timer ??= this.schedule(CHECK_MS);
    return () => void this.listeners.delete(lost);
  }

  /** Resolves with whether the view follows a leader that commits, or does so within `patienceMs`. Concurrent callers share one fence. */
  hasLeader(patienceMs: number): Promise<boolean> {
    this.probe ??= this.isSuspect()
      .then((isSuspect) => !isSuspect || this.reachesLeader())
      .then((hasLeader) => hasLeader && this.isCommitting())
      .finally(() => (this.probe = undefined));
    return this.within(patienceMs, this.probe);
  }

  private schedule(delayMs: number): Timer {
    return this.clock.setTimer(delayMs, () => {
      if (this.listeners.size === 0) this.timer = undefined;
      else void this.check().then((nextMs) => (this.timer = this.schedule(nextMs)));
    });
  }

  /** Returns the time until the next check. */
  private async check(): Promise<number> {
    if (!(await this.isSuspect())) return CHECK_MS;
    if (await this.reachesLeader()) return (await this.isSuspect()) ? PAUSE_MS : CHECK_MS;
    if (await this.isSuspect()) this.fail();
    return CHECK_MS;
  }

  private async isSuspect(): Promise<boolean> {
    try {
      return this.view.isUnconfirmed ?? (await this.state.status()).lastContactMs > SILENT_MS;
    } catch {
      return true;
    }
  }

  /** A leader can confirm reads although it commits nothing. */
  private async isCommitting(): Promise<boolean> {
    try {
      return (await this.state.status()).isStalled !== true;
    } catch {
      return false;
    }
  }

  private async within(patienceMs: number, outcome: Promise<boolean>): Promise<boolean> {
    const done = new AbortController();
    const late = sleep(this.clock, patienceMs, done.signal).then(() => false);
    try {
      return await Promise.race([outcome, late]);
    } finally {
      done.abort();
    }
  }

  private reachesLeader(): Promise<boolean> {
    return this.within(this.options.leaderHoldMs + MARGIN_MS, this.passFence());
  }

  private async passFence(): Promise<boolean> {
    try {
      await this.fence.pass();
      return true;
    } catch (error) {
      // A rate limit says nothing about the leader.
      return rateLimitReason(error) !== undefined;
    }
  }

  private fail(): void {
    const listeners = [...this.listeners];
    this.listeners.clear();
    const error = noLeader();
    for (const lost of listeners) lost(error);
  }
}
