import { isBrokenInvariant, type Logger } from '@tribune/platform';
import type { Fact } from '../core/ready';
import type { Role } from '../core/role';
import type { RaftMetrics } from './metrics';
import type { NodeEvent } from './outcomes';

/** Consul's words: alerts and start scripts look for them. */
const ROLE_LINES: Readonly<Record<Role, string>> = {
  follower: 'entering follower state',
  preCandidate: 'heartbeat timeout reached, starting election',
  candidate: 'entering candidate state',
  leader: 'entering leader state',
};

/** Converts the facts of the core to log lines, metrics and events. */
export class EventReporter {
  private readonly listeners = new Set<(event: NodeEvent) => void>();

  constructor(
    private readonly logger: Logger,
    private readonly metrics: RaftMetrics,
  ) {}

  on(listener: (event: NodeEvent) => void): () => void {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  }

  emit(event: NodeEvent): void {
    for (const listener of this.listeners) {
      try {
        listener(event);
      } catch (error) {
        if (isBrokenInvariant(error) && event.kind !== 'failed') throw error;
        this.logger.error('event listener failed', { event: event.kind, error });
      }
    }
  }

  report(fact: Fact): void {
    const { logger, metrics } = this;
    switch (fact.kind) {
      case 'roleChanged':
        logger.info(ROLE_LINES[fact.role], { term: fact.term });
        metrics.term.set(fact.term);
        metrics.isLeader.set(fact.role === 'leader' ? 1 : 0);
        metrics.roles.inc({ role: fact.role });
        if (fact.role === 'candidate') metrics.elections.inc();
        return this.emit(fact);
      case 'leaderChanged':
        if (fact.leaderId === undefined) logger.info('no leader', { term: fact.term });
        metrics.term.set(fact.term);
        metrics.leaderChanges.inc();
        return this.emit(fact);
      case 'leadershipEstablished':
        return this.emit(fact);
      case 'steppedDown':
        logger.warn('stepped down', { term: fact.term, reason: fact.reason });
        return this.emit({ kind: 'leadershipLost', term: fact.term, reason: fact.reason });
      case 'configurationChanged':
        logger.info('raft configuration changed', { index: fact.index });
        return this.emit({ kind: 'configurationChanged', index: fact.index });
      case 'transferEnded':
        return logger.warn('leadership transfer ended', { target: fact.target, reason: fact.reason });
      case 'followerRegressed':
        return logger.error(
          'a server lacks log entries that it acknowledged: remove it and let it join with an empty data directory',
          {
            id: fact.id,
            matchIndex: fact.matchIndex,
          },
        );
      case 'followerIsForeign':
        return logger.error(
          'a server has the log of another cluster: remove it and let it join with an empty data directory',
          {
            id: fact.id,
            commitIndex: fact.commitIndex,
          },
        );
      case 'followerUnreached':
        return logger.warn('a server answers heartbeats but gets no entries: opening a new connection', {
          id: fact.id,
        });
      case 'diskStalled':
        return logger.error('disk write timed out: transferring leadership', { ticks: fact.ticks });
      case 'logRecovered':
        return logger.info('log restored: this server votes again', { upTo: fact.upTo });
      case 'configurationCommitted':
      case 'readsConfirmed':
      case 'readsLost':
        return undefined;
    }
  }
}
