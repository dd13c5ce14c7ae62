import { memberRefusal } from '@tribune/model';
import type { Logger } from '@tribune/platform';
import type { Fact } from '../core/ready';
import type { GossipMetrics } from '../metrics';
import type { MemberChange } from '../serf/serf-members';

/** Logs and counts the facts that the core reports. */
export function logFact(fact: Fact, pool: string, logger: Logger, metrics: GossipMetrics): void {
  switch (fact.kind) {
    case 'probed':
      return metrics.probeRoundTrip.of({ pool }).observe(fact.rttMs / 1000);
    case 'probeFailed':
      metrics.probeFailures.inc({ pool });
      return logger.debug('probe failed', { node: fact.node });
    case 'suspected':
      metrics.suspicions.inc({ pool });
      return logger.info(`memberlist: Suspect ${fact.node} has failed, no acks received`, { from: fact.from });
    case 'suspicionExpired':
      return logger.info(`memberlist: Marking ${fact.node} as failed, suspect timeout reached`, {
        confirmations: fact.confirmations,
      });
    case 'refuted':
      metrics.refutations.inc({ pool });
      return logger.warn('refuting a message about this member', { of: fact.of, from: fact.from });
    case 'reachedOverTcpOnly':
      return logger.warn('member answers over TCP but not over UDP', { node: fact.node });
    case 'conflict': {
      metrics.conflicts.inc({ pool });
      const { name, host, port } = fact.member;
      return logger.error('conflicting address for member', {
        name,
        known: `${host}:${port}`,
        other: `${fact.other.host}:${fact.other.port}`,
      });
    }
    case 'rejected':
      metrics.ignored.inc({ pool, reason: 'rejected' });
      return logger.warn('member refused', { node: fact.node, reason: fact.reason });
    case 'ignored':
      return metrics.ignored.inc({ pool, reason: fact.reason });
    default:
      return;
  }
}

const EVENTS: Readonly<Record<MemberChange['kind'], string>> = {
  join: 'EventMemberJoin',
  leave: 'EventMemberLeave',
  failed: 'EventMemberFailed',
  update: 'EventMemberUpdate',
  reap: 'EventMemberReap',
};

/** Serf's own line, with its data in the text: alerts take the name and the address from there. */
export function logMemberChange(
  { kind, member }: MemberChange,
  pool: string,
  logger: Logger,
  metrics: GossipMetrics,
): void {
  metrics.memberEvents.inc({ pool, event: kind });
  logger.info(`serf: ${EVENTS[kind]}: ${member.name} ${member.address}`);
  const reason = kind === 'join' ? memberRefusal(member) : undefined;
  if (reason !== undefined) logger.error('member refused', { reason });
}
