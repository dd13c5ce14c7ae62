import type { Clock, Logger, Timer } from '@tribune/platform';
import type { LeaderStatus, OfferedStream, RelayOptions } from '@tribune/protocol';
import { RESOURCE_EXHAUSTED } from '../tunnel/tunnel-client';

const CHECK_MS = 1_000;
/** A follower hears from its leader much more often than this. */
const CONTACT_MS = 3_000;
/** An election ends within this time, and reconnecting proxies would prolong it. */
const GRACE_MS = 10_000;
/** If no server has a leader, the proxies come back. Each time they stay twice as long, up to this time. */
const STAY_MS_MAX = 300_000;
/** At most this many streams are closed per check, which is what a server with two cores can accept. */
const CLOSED_MAX = 100;

/** `consul-dataplane` and client agents switch servers after this status. */
const NO_LEADER = { code: RESOURCE_EXHAUSTED, details: 'this server has no leader: use another one' };

export interface LeaderlessDrainCollaborators {
  readonly status: () => LeaderStatus | Promise<LeaderStatus>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Closes the xDS streams of a server that has lost its quorum. Their proxies would otherwise miss new endpoints and intentions. */
export class LeaderlessDrain {
  /** This map says when each stream was opened, the oldest first. */
  private readonly streams = new Map<OfferedStream['call'], number>();
  private leaderlessSinceMs: number | undefined;
  private hasWarned = false;
  private timer: Timer | undefined;

  constructor(private readonly collaborators: LeaderlessDrainCollaborators) {}

  /** Returns the same relay, whose streams are now drained. */
  covering(relay: RelayOptions): RelayOptions {
    const take = (stream: OfferedStream): boolean => {
      this.add(stream.call);
      return relay.take?.(stream) ?? false;
    };
    return { ...relay, take };
  }

  close(): void {
    this.timer?.cancel();
  }

  private add(call: OfferedStream['call']): void {
    this.streams.set(call, this.collaborators.clock.monotonicMs());
    call.once('close', () => this.streams.delete(call));
    this.timer ??= this.checkLater();
  }

  private checkLater(): Timer {
    return this.collaborators.clock.setTimer(CHECK_MS, () => void this.check());
  }

  private async check(): Promise<void> {
    // A server that is starting or stopping has no status.
    const isLeaderless = await this.isLeaderless().catch(() => false);
    const nowMs = this.collaborators.clock.monotonicMs();
    if (isLeaderless) this.drain((this.leaderlessSinceMs ??= nowMs), nowMs);
    else [this.leaderlessSinceMs, this.hasWarned] = [undefined, false];
    const isNeeded = this.streams.size > 0 || this.leaderlessSinceMs !== undefined;
    this.timer = isNeeded ? this.checkLater() : undefined;
  }

  private async isLeaderless(): Promise<boolean> {
    const { lastContactMs, peers } = await this.collaborators.status();
    return lastContactMs >= CONTACT_MS && peers.length > 1;
  }

  private drain(sinceMs: number, nowMs: number): void {
    let closed = 0;
    for (const [call, openedMs] of this.streams) {
      if (closed === CLOSED_MAX || nowMs < dueMs(openedMs, sinceMs)) break;
      this.streams.delete(call);
      call.emit('error', NO_LEADER);
      closed++;
    }
    if (closed === 0 || this.hasWarned) return;
    this.hasWarned = true;
    this.collaborators.logger.warn('this server has no leader, so its proxies are asked to use another server');
  }
}

function dueMs(openedMs: number, leaderlessSinceMs: number): number {
  const fromMs = Math.max(openedMs, leaderlessSinceMs);
  return fromMs + Math.min(GRACE_MS + fromMs - leaderlessSinceMs, STAY_MS_MAX);
}
