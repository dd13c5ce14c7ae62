import { formatGoDuration } from '@tribune/http-api';
import type { AclMode, Member } from '@tribune/model';
import type { NodeStatus, WriteLatency } from '../node/outcomes';

const STATES = { follower: 'Follower', preCandidate: 'Candidate', candidate: 'Candidate', leader: 'Leader' } as const;

/** The own datacenter, and those with servers in the WAN pool. A server that has failed may come back. */
export function countDatacenters(own: string, wan: readonly Pick<Member, 'status' | 'tags'>[]): number {
  const others = wan.filter(({ status }) => status !== 'left').flatMap(({ tags }) => tags.dc ?? []);
  return new Set([own, ...others]).size;
}

export interface ServerFacts {
  readonly aclMode: AclMode;
  /** No other server has confirmed that mode yet. */
  readonly withholdsState: boolean;
  readonly isMemoryFull: boolean;
  readonly datacenters: number;
  readonly latency: WriteLatency;
}

/** The groups `raft` and `consul` of `consul info`, `acl`, `disk`, `latency` and `memory`. Protocol versions are those of Consul. */
export function serverStats(
  status: NodeStatus,
  { aclMode, withholdsState, isMemoryFull, datacenters, latency }: ServerFacts,
): Readonly<Record<string, Readonly<Record<string, string>>>> {
  const { role, peers, lastContactMs, disk } = status;
  const servers = peers.map(
    ({ id, address, suffrage }) =>
      `{Suffrage:${suffrage === 'voter' ? 'Voter' : 'Nonvoter'} ID:${id} Address:${address}}`,
  );
  const others = peers.filter(({ id, suffrage }) => suffrage === 'voter' && id !== status.id).length;
  return {
    acl: { mode: aclMode, ...(withholdsState && { mode_unconfirmed: 'true' }) },
    consul: {
      acl: aclMode === 'disabled' ? 'disabled' : 'enabled',
      bootstrap: String(peers.length === 1),
      known_datacenters: String(datacenters),
      leader: String(role === 'leader'),
      leader_addr: status.leaderAddress ?? '',
      server: 'true',
    },
    disk: {
      ...(Number.isFinite(disk.freeBytes) && { free_bytes: String(disk.freeBytes) }),
      required_bytes: String(disk.requiredBytes),
    },
    latency: {
      ...milliseconds('commit_p99_ms', latency.commitSeconds),
      ...milliseconds('persist_p99_ms', latency.persistSeconds),
    },
    ...(isMemoryFull && { memory: { full: 'true' } }),
    raft: {
      applied_index: String(status.appliedIndex),
      commit_index: String(status.commitIndex),
      fsm_pending: String(Math.max(0, status.commitIndex - status.appliedIndex)),
      last_contact: Number.isFinite(lastContactMs)
        ? lastContactMs === 0
          ? '0'
          : formatGoDuration(Math.round(lastContactMs * 1e6))
        : 'never',
      last_log_index: String(status.lastIndex),
      last_log_term: String(status.lastTerm),
      last_snapshot_index: String(status.snapshotIndex),
      last_snapshot_term: String(status.snapshotTerm),
      latest_configuration: `[${servers.join(' ')}]`,
      latest_configuration_index: String(status.configurationIndex),
      num_peers: String(others),
      protocol_version: '3',
      protocol_version_max: '3',
      protocol_version_min: '0',
      snapshot_version_max: '1',
      snapshot_version_min: '0',
      state: STATES[role],
      term: String(status.term),
    },
  };
}

const milliseconds = (name: string, seconds: number | undefined): Readonly<Record<string, string>> =>
  seconds === undefined ? {} : { [name]: (seconds * 1_000).toFixed(2) };
