import type { Readiness } from '@tribune/platform';
import type { Composition } from '../../composition/composition';

/** A server that has heard from its leader within this time has a quorum. */
const CONTACT_MS = 3_000;
/** A front end moves to another server within this time. */
const SWITCH_MS = 3_000;

export const ISOLATED = 'the servers have a leader, but this component cannot read the catalog from any of them';

/** Measures how long a front end has been without the catalog beside a healthy quorum. Its old answers are only for an outage. */
export class Isolation {
  private isolatedMs = 0;
  private hasQuorum = false;
  private isAsking = false;

  constructor(private readonly composition: () => Pick<Composition, 'isCutOff' | 'isOutdated' | 'state'>) {}

  /** How long its answers have been outdated without the excuse of an outage. */
  get outdatedMs(): number {
    return this.composition().isOutdated() ? this.isolatedMs : 0;
  }

  readiness(): Readiness {
    return this.isolatedMs > SWITCH_MS ? { ready: false, reason: ISOLATED } : { ready: true };
  }

  tick(elapsedMs: number): void {
    const isCutOff = this.composition().isCutOff();
    this.hasQuorum &&= isCutOff;
    this.isolatedMs = this.hasQuorum ? this.isolatedMs + elapsedMs : 0;
    if (isCutOff) void this.ask();
  }

  /** An unanswered question proves no quorum. A single server has no other to stand in for it, so its failure is an outage. */
  private async ask(): Promise<void> {
    this.hasQuorum = false;
    if (this.isAsking) return;
    this.isAsking = true;
    const status = await Promise.resolve(this.composition().state.status()).catch(() => undefined);
    this.hasQuorum = !!status?.leaderAddress && status.lastContactMs < CONTACT_MS && status.peers.length > 1;
    this.isAsking = false;
  }
}
