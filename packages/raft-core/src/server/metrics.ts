import type { Metrics } from '@tribune/platform';

export type ServerMetrics = ReturnType<typeof serverMetrics>;

/** Metrics of the server around consensus; those of consensus are in `node/`. */
export function serverMetrics(metrics: Metrics) {
  return {
    connections: metrics.fastCounter('tribune_raft_core_connections_total', 'Connections of other agents'),
    requests: metrics.fastCounter(
      'tribune_raft_core_requests_total',
      'Commands and read fences that other agents have sent to the state service',
    ),
    proposals: metrics.fastCounterVec<'result'>('tribune_raft_core_proposals_total', 'Commands by result'),
    quotaRefusals: metrics.counter('tribune_raft_core_quota_refusals_total', 'Writes that would have exceeded a quota'),
    proposeSeconds: metrics.latency(
      'tribune_raft_core_propose_seconds',
      'From the arrival of a command to its result, for those that were applied',
    ),
    commandSeconds: metrics.latencies<'command'>(
      'tribune_raft_core_command_seconds',
      'From the arrival of a command at the leader to its result, by what it does',
    ),
    renewalSeconds: metrics.latency(
      'tribune_raft_core_session_renewal_seconds',
      'Latency of a session renewal at the leader',
    ),
    fenceSeconds: metrics.latency(
      'tribune_raft_core_fence_seconds',
      'Time to ask a quorum whether this server may answer reads',
    ),
    lastContactSeconds: metrics.latency(
      'tribune_raft_last_contact_seconds',
      'Time since the leader has heard from a follower, each second',
    ),
    fences: metrics.fastCounterVec<'result'>('tribune_raft_core_read_fences_total', 'Read fences by result'),
    divergences: metrics.counter('tribune_raft_core_divergences_total', 'State divergences between servers, by table', [
      'table',
    ]),
    reconcileSeconds: metrics.latency(
      'tribune_raft_core_reconcile_seconds',
      'Time to compare all members with the catalog',
    ),
    reconcileMemberSeconds: metrics.latency(
      'tribune_raft_core_reconcile_member_seconds',
      'Time to write a member to the catalog',
    ),
  };
}
