import type { Clock, Metrics } from '@tribune/platform';
import { protectedServices } from '@tribune/state-store';
import type { CertificateAuthority } from '@tribune/authority';
import type { NodeStatus } from '../node/outcomes';
import { storedLevel } from './cluster-level';
import type { ReplicatedState } from './replicated-state';
import type { ServerCore } from './server-core';

export interface Gauged {
  readonly replicated: ReplicatedState;
  readonly authority: CertificateAuthority;
  readonly clock: Clock;
  /** Undefined until the server has started. */
  readonly core: () => ServerCore | undefined;
  /** Returns the time since the last contact with a leader that runs Consul, or infinity if this server follows none. */
  readonly followedContactMs: () => number;
}

/** The state of a server; read when somebody asks. */
export function serverGauges(metrics: Metrics, gauged: Gauged): void {
  const { replicated, authority, clock, core, followedContactMs } = gauged;
  const status = (): NodeStatus | undefined => core()?.node.status();
  const stalledMs = (): number => Math.min(status()?.stalledMs ?? 0, followedContactMs());
  const gauge = (name: string, help: string, read: () => number): void =>
    metrics.computed(`tribune_raft_core_${name}`, help, read);
  gauge('proposals_waiting', 'Commands without a result', () => core()?.proposer.depth ?? 0);
  gauge('feed_subscribers', 'Open feed streams', () => replicated.feed.subscriberCount);
  gauge('session_ttls', 'Sessions whose TTL runs on this leader', () => core()?.sessions.active ?? 0);
  gauge('leases', 'Leases of instances whose time runs on this leader', () => core()?.leases.active ?? 0);
  gauge('cluster_level', 'The level that all servers have reached', () => storedLevel(replicated.machine.view.tables));
  gauge('standby', '1 on a read replica, and on a server of a redundancy zone that has no vote', () =>
    core()?.isStandby ? 1 : 0,
  );
  gauge(
    'protected_services',
    'Services with too few healthy instances, so that responses keep unhealthy ones (ProtectionThreshold)',
    () => protectedServices(replicated.machine.view.tables).length,
  );
  gauge(
    'authority_expiry_timestamp_seconds',
    'When the first certificate in the chain of the mesh CA expires; 0 while there is none',
    () => authority.expiryMs / 1000,
  );
  gauge('log_incomplete', '1 while this server does not vote because log entries are missing', () =>
    status()?.recovering ? 1 : 0,
  );
  metrics.computed(
    'tribune_raft_core_foreign_server',
    '1 for each live server in the gossip pool that has the log of another cluster',
    () => (core()?.foreign.list() ?? []).map(({ node, address }) => [{ server: node, address }, 1] as const),
    ['server', 'address'],
  );
  metrics.computed('tribune_raft_last_index', 'Index of the last entry in the log', () => status()?.lastIndex ?? 0);
  metrics.computed('tribune_raft_oldest_log_age_seconds', 'Age of the oldest log entry; 0 on followers', () => {
    const node = status();
    const timeMs = node && replicated.logTimes.timeMsOf(node.firstIndex);
    return node?.role === 'leader' && timeMs !== undefined ? Math.max(0, clock.wallMs() - timeMs) / 1000 : 0;
  });
  metrics.computed(
    'tribune_raft_stalled_seconds',
    'Time for which this server has known no leader that commits; 0 while it knows one',
    () => stalledMs() / 1000,
  );
}
