import type { Latencies, Metrics, FastCounterVec } from '@tribune/platform';

interface Count<L extends string> {
  inc(labels: Record<L, string>, value?: number): void;
}

interface Level<L extends string> {
  set(labels: Record<L, string>, value: number): void;
}

export interface GossipMetrics {
  readonly members: Level<'pool' | 'status'>;
  readonly failedMember: Level<'pool' | 'node'> & { reset(): void };
  readonly healthScore: Level<'pool'>;
  readonly broadcastsQueued: Level<'pool'>;
  readonly packetsSent: FastCounterVec<'pool'>;
  readonly packetsReceived: FastCounterVec<'pool'>;
  readonly bytesSent: FastCounterVec<'pool' | 'transport'>;
  readonly bytesReceived: FastCounterVec<'pool' | 'transport'>;
  readonly malformed: Count<'pool' | 'transport'>;
  readonly ignored: Count<'pool' | 'reason'>;
  readonly probeRoundTrip: Latencies<'pool'>;
  readonly rounds: Latencies<'pool'>;
  readonly probeFailures: Count<'pool'>;
  readonly suspicions: Count<'pool'>;
  readonly refutations: Count<'pool'>;
  readonly conflicts: Count<'pool'>;
  readonly userEvents: Count<'pool'>;
  readonly memberEvents: Count<'pool' | 'event'>;
  readonly exchanges: Count<'pool' | 'outcome'>;
}

/** All metrics of the package. `pool` is `lan`, `wan`, or `lan_<name>` for another network segment. */
export function gossipMetrics(metrics: Metrics): GossipMetrics {
  return {
    members: metrics.gauge('tribune_gossip_members_count', 'Members by status', ['pool', 'status']),
    failedMember: metrics.gauge('tribune_gossip_failed_member', '1 for each of the first 20 failed members', [
      'pool',
      'node',
    ]),
    healthScore: metrics.gauge('tribune_gossip_health_score', 'Local health awareness: 0 is healthy', ['pool']),
    broadcastsQueued: metrics.gauge('tribune_gossip_broadcasts_queued_count', 'Broadcasts waiting to be sent', [
      'pool',
    ]),
    packetsSent: metrics.fastCounterVec('tribune_gossip_packets_sent_total', 'UDP packets sent'),
    packetsReceived: metrics.fastCounterVec('tribune_gossip_packets_received_total', 'UDP packets received'),
    bytesSent: metrics.fastCounterVec('tribune_gossip_sent_bytes_total', 'Bytes sent'),
    bytesReceived: metrics.fastCounterVec('tribune_gossip_received_bytes_total', 'Bytes received'),
    malformed: metrics.counter('tribune_gossip_malformed_total', 'Inputs dropped because they are malformed', [
      'pool',
      'transport',
    ]),
    ignored: metrics.counter(
      'tribune_gossip_ignored_total',
      'Inputs dropped because of a limit or because they are for another member',
      ['pool', 'reason'],
    ),
    probeRoundTrip: metrics.latencies(
      'tribune_gossip_probe_round_trip_seconds',
      'Round trip of answered direct probes',
    ),
    rounds: metrics.latencies('tribune_gossip_round_seconds', 'Duration of gossip rounds'),
    probeFailures: metrics.counter('tribune_gossip_probe_failures_total', 'Probes without any response', ['pool']),
    suspicions: metrics.counter('tribune_gossip_suspicions_total', 'Members that became suspect', ['pool']),
    refutations: metrics.counter('tribune_gossip_refutations_total', 'Refutations of messages about this member', [
      'pool',
    ]),
    conflicts: metrics.counter('tribune_gossip_name_conflicts_total', 'Claims of a name by another address', ['pool']),
    userEvents: metrics.counter('tribune_gossip_user_events_total', 'New user events', ['pool']),
    memberEvents: metrics.counter('tribune_gossip_member_events_total', 'Changes of members', ['pool', 'event']),
    exchanges: metrics.counter('tribune_gossip_state_exchanges_total', 'Full state exchanges', ['pool', 'outcome']),
  };
}
