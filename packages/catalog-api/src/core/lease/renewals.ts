import { Inject, Injectable } from '@nestjs/common';
import type { Clock } from '@tribune/platform';
import type { LeaseKey, LeaseRenewal } from '@tribune/model';
import { ApiError, LEASES_PER_RENEWAL_MAX, type StateApi } from '@tribune/protocol';
import { CLOCK, STATE } from '../../wiring/tokens';

/** Renewals that arrive within this time share a call. A client has seconds to renew. */
const BATCH_MS = 5;
/** This many renewals may wait for the leader. Further ones are refused. */
const WAITING_MAX = 65_536;

interface Waiting extends LeaseKey {
  readonly resolve: (renewal: LeaseRenewal) => void;
  readonly reject: (error: unknown) => void;
}

/** Renews leases in batches: one call, and one question to a quorum, for thousands of them. */
@Injectable()
export class Renewals {
  /** By access token. */
  private readonly batches = new Map<string, Waiting[]>();
  private count = 0;

  constructor(
    @Inject(STATE) private readonly state: StateApi,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  renew({ instance, lease, hold }: LeaseKey, token: string): Promise<LeaseRenewal> {
    if (this.count >= WAITING_MAX)
      return Promise.reject(new ApiError({ code: 'RESOURCE_EXHAUSTED' }, 'too many renewals are waiting'));
    this.count++;
    return new Promise<LeaseRenewal>((resolve, reject) => {
      const batch = this.batches.get(token) ?? this.begin(token);
      if (LEASES_PER_RENEWAL_MAX.isReachedBy(batch.push({ instance, lease, hold, resolve, reject })))
        void this.send(token, batch);
    }).finally(() => this.count--);
  }

  private begin(token: string): Waiting[] {
    const batch: Waiting[] = [];
    this.batches.set(token, batch);
    this.clock.setTimer(BATCH_MS, () => void this.send(token, batch));
    return batch;
  }

  private async send(token: string, batch: readonly Waiting[]): Promise<void> {
    // Full, and sent before its time.
    if (this.batches.get(token) !== batch) return;
    this.batches.delete(token);
    try {
      const leases = batch.map(({ instance, lease, hold }) => ({ instance, lease, hold }));
      const results = await this.state.renewLeases(leases, token);
      if (results === 'noLeader') throw new ApiError({ code: 'UNAVAILABLE' }, 'No cluster leader');
      for (const [at, { resolve }] of batch.entries()) resolve(results[at]!);
    } catch (error) {
      for (const { reject } of batch) reject(error);
    }
  }
}
