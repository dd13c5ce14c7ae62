import { Metrics, type FastCounterVec } from '@tribune/platform';
import type { DriveLoop } from './drive-loop';
import type { SpaceGuard } from './space-guard';

type Gauge = ReturnType<Metrics['gauge']>;
type Counter<L extends string = never> = ReturnType<typeof Metrics.prototype.counter<L>>;
type Histogram = ReturnType<Metrics['histogram']>;
type Latency = ReturnType<Metrics['latency']>;

export interface RaftMetrics {
  readonly term: Gauge;
  readonly isLeader: Gauge;
  readonly commitIndex: Gauge;
  readonly appliedIndex: Gauge;
  readonly leaderChanges: Counter;
  readonly elections: Counter;
  readonly roles: Counter<'role'>;
  readonly proposals: FastCounterVec<'outcome'>;
  readonly commitSeconds: Latency;
  readonly persistSeconds: Latency;
  /** The same only on the leader, and only on followers. */
  readonly dispatchSeconds: Latency;
  readonly appendSeconds: Latency;
  readonly persistEntries: Histogram;
  readonly applySeconds: Latency;
  readonly recoverySeconds: Gauge;
  readonly snapshotSeconds: Latency;
  readonly installSeconds: Latency;
  readonly snapshotsSent: Counter;
  readonly stalls: Counter;
  readonly diskFreeBytes: Gauge;
  readonly diskRequiredBytes: Gauge;
}

/** The metrics of consensus. */
export function raftMetrics(metrics: Metrics = new Metrics()): RaftMetrics {
  const applySeconds = metrics.latency('tribune_raft_apply_seconds', 'Time to apply a batch of entries');
  metrics.share('tribune_raft_apply_use', 'Share of the time that entries are applied', () => applySeconds.seconds);
  return {
    term: metrics.gauge('tribune_raft_term', 'Current term'),
    isLeader: metrics.gauge('tribune_raft_is_leader', '1 while this server leads'),
    commitIndex: metrics.gauge('tribune_raft_commit_index', 'Highest index known to be committed'),
    appliedIndex: metrics.gauge('tribune_raft_applied_index', 'Highest index applied to the state machine'),
    leaderChanges: metrics.counter(
      'tribune_raft_leader_changes_total',
      'Changes of the known leader, including its loss',
    ),
    elections: metrics.counter('tribune_raft_elections_total', 'Elections started by this server'),
    roles: metrics.counter('tribune_raft_roles_total', 'Changes of the role of this server', ['role']),
    proposals: metrics.fastCounterVec('tribune_raft_proposals_total', 'Commands proposed here, by outcome'),
    commitSeconds: metrics.latency('tribune_raft_commit_seconds', 'From proposal to applied'),
    persistSeconds: metrics.latency('tribune_raft_persist_seconds', 'Time to write a batch to the log'),
    dispatchSeconds: metrics.latency('tribune_raft_dispatch_seconds', 'Time of the leader to write a batch to its log'),
    appendSeconds: metrics.latency('tribune_raft_append_seconds', 'Time of a follower to write a batch to its log'),
    persistEntries: metrics.histogram(
      'tribune_raft_persist_entries',
      'Entries per group commit',
      [1, 4, 16, 64, 256, 1024, 4096],
    ),
    applySeconds,
    recoverySeconds: metrics.gauge('tribune_raft_recovery_seconds', 'Time to read the log and the state at the start'),
    snapshotSeconds: metrics.latency('tribune_raft_snapshot_seconds', 'Time to write a snapshot to disk'),
    installSeconds: metrics.latency('tribune_raft_install_seconds', 'Time to install a snapshot of the leader'),
    snapshotsSent: metrics.counter('tribune_raft_snapshots_sent_total', 'Snapshots sent to followers', ['outcome']),
    stalls: metrics.counter('tribune_raft_stalls_total', 'Times the event loop was blocked for more than 20 ticks'),
    diskFreeBytes: metrics.gauge('tribune_raft_disk_free_bytes', 'Free space on the disk of the log'),
    diskRequiredBytes: metrics.gauge(
      'tribune_raft_disk_required_bytes',
      'A leader with less free space than this rejects writes',
    ),
  };
}

/** These gauges are read when metrics are asked for, not set with each change. */
export function collectGauges(metrics: RaftMetrics, loop: DriveLoop, disk: SpaceGuard): void {
  const collect = (gauge: Gauge, read: () => number): void =>
    void Object.assign(gauge, { collect: () => gauge.set(read()) });
  collect(metrics.commitIndex, () => loop.raft?.commitIndex ?? 0);
  collect(metrics.appliedIndex, () => loop.raft?.appliedIndex ?? 0);
  collect(metrics.diskFreeBytes, () => disk.availableBytes);
  collect(metrics.diskRequiredBytes, () => disk.requiredBytes);
}
