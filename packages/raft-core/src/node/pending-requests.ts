import type { Clock } from '@tribune/platform';
import type { ServerId } from '../core/message';
import type { Fact } from '../core/ready';
import { OperatorRequests } from './operator-requests';
import { PendingProposals, type CountOutcomes } from './pending-proposals';
import { PendingReads } from './pending-reads';

/** Proposals, reads and operator requests that wait for a result. */
export class PendingRequests {
  readonly proposals: PendingProposals;
  readonly reads = new PendingReads();
  readonly requests: OperatorRequests;

  constructor(clock: Clock, transferTimeoutMs: number, settled: CountOutcomes) {
    this.proposals = new PendingProposals(clock, settled);
    this.requests = new OperatorRequests(clock, transferTimeoutMs);
  }

  /** Resolves the requests that this fact decides. */
  settle(fact: Fact, leaderId: ServerId | undefined): void {
    switch (fact.kind) {
      case 'leaderChanged':
        return this.requests.leaderChanged(fact.leaderId);
      case 'steppedDown':
        this.proposals.leaderLost(fact.term, `leadership was lost: ${fact.reason}`);
        return this.requests.leadershipLost(fact.reason);
      case 'readsConfirmed':
        return this.reads.confirmed(fact.reads, fact.index);
      case 'readsLost':
        return this.reads.lost(fact.reads, leaderId);
      case 'configurationCommitted':
        return this.requests.committed(fact.index, fact.joint);
      case 'transferEnded':
        return this.requests.transferEnded(fact.reason);
      case 'configurationChanged':
      case 'roleChanged':
      case 'leadershipEstablished':
      case 'followerRegressed':
      case 'followerIsForeign':
      case 'followerUnreached':
      case 'diskStalled':
      case 'logRecovered':
        return undefined;
    }
  }

  /** This server stops: all requests end. */
  abandon(reason: string): void {
    this.proposals.abandon(reason);
    this.reads.abandon();
    this.requests.leadershipLost(reason);
    this.requests.transferEnded(reason);
  }
}
