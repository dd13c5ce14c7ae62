import { Inject, Injectable } from '@nestjs/common';
import type { LeaderStatus, StateApi } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import { STATE, VIEW } from '../tokens';
import type { Freshness } from './answer';

type Contact = Pick<LeaderStatus, 'leaderAddress' | 'lastContactMs'>;

/**
 * How current the view is, as every stale read reports it. In a separate process that needs a round trip, which concurrent reads
 * share: with one call for each, a stale read took ten times as long as a default one.
 */
@Injectable()
export class SharedStatus {
  private pending: Promise<Contact> | undefined;

  constructor(
    @Inject(STATE) private readonly state: Pick<StateApi, 'status'>,
    @Inject(VIEW) private readonly view: Pick<View, 'disconnectedMs'>,
  ) {}

  /** At most one round trip old. */
  get(): Contact | Promise<Contact> {
    const { disconnectedMs } = this.view;
    if (disconnectedMs > 0) return { leaderAddress: '', lastContactMs: disconnectedMs };
    if (this.pending) return this.pending;
    const status = this.state.status();
    if (!(status instanceof Promise)) return status;
    this.pending = status.finally(() => (this.pending = undefined));
    return this.pending;
  }

  /** Whether a stale or cached read would report this now. False if that is not known without a round trip. */
  isStill(reported: Freshness | 'cached'): boolean {
    if (reported === 'cached') return this.view.disconnectedMs === 0;
    const { knownLeader, lastContactMs } = reported;
    const status = this.get();
    if (status instanceof Promise) return false;
    const now = freshnessOf(status);
    return now.knownLeader === knownLeader && now.lastContactMs === lastContactMs;
  }
}

export const freshnessOf = ({ leaderAddress, lastContactMs }: Contact): Freshness => ({
  knownLeader: leaderAddress !== '',
  lastContactMs: Math.min(Math.round(lastContactMs), Number.MAX_SAFE_INTEGER),
});
