import type { Metrics } from '@tribune/platform';
import { STALL_MS } from '../node/core-config';
import type { NodeStatus, PeerStatus } from '../node/outcomes';
import type { LanMembers } from './lan-members';
import type { Gauged } from './server-gauges';

export interface GaugedPeers extends Pick<Gauged, 'core' | 'followedContactMs'> {
  readonly members: Pick<LanMembers, 'serverById'>;
}

/**
 * The servers in the Raft configuration, and their health. A follower leaves that verdict to its leader for as long as that one
 * commits. Otherwise no server counts as healthy, so that an alert does not end when things get worse.
 */
export function peerGauges(metrics: Metrics, { core, followedContactMs, members }: GaugedPeers): void {
  const status = (): NodeStatus | undefined => core()?.node.status();
  const peers = (): readonly PeerStatus[] => status()?.peers ?? [];
  const nameOf = ({ id, address }: PeerStatus): string => members.serverById(id, address)?.name ?? address;
  const isStalled = (): boolean => status()?.stalledMs !== 0 && followedContactMs() >= STALL_MS;
  const judges = (): boolean => isStalled() || status()?.role === 'leader';
  const isHealthy = ({ id }: PeerStatus): boolean => !isStalled() && core()?.health.of(id)?.healthy === true;
  const verdict = (read: () => number) => () => (judges() ? [[{}, isStalled() ? 0 : read()] as const] : []);
  const voters = (): readonly PeerStatus[] => peers().filter(isVoter);

  metrics.computed('tribune_raft_core_peers', 'Servers in the Raft configuration of this server', () => peers().length);
  metrics.computed(
    'tribune_raft_core_voters',
    'Voters in the Raft configuration of this server',
    () => voters().length,
  );
  metrics.computed(
    'tribune_raft_core_peer_votes',
    '1 for each voter in the Raft configuration of this server, and 0 for each other server there',
    () => peers().map((one) => [{ node: nameOf(one), self: String(one.id === status()?.id) }, Number(isVoter(one))]),
    ['node', 'self'],
  );
  metrics.computed(
    'tribune_raft_core_peer_healthy',
    'Whether each server is healthy, on the leader; 0 for all on every server while no leader commits',
    () => (judges() ? peers().map((one) => [{ node: nameOf(one) }, Number(isHealthy(one))]) : []),
    ['node'],
  );
  metrics.computed(
    'tribune_raft_core_unhealthy_servers',
    'Servers that the leader considers unhealthy, and 0 on its followers; all of them while no leader commits',
    () => (judges() ? peers().filter((one) => !isHealthy(one)).length : 0),
  );
  metrics.computed(
    'tribune_raft_core_healthy',
    '1 on the leader if all servers are healthy; 0 on every server while no leader commits',
    verdict(() => Number(peers().every(isHealthy))),
  );
  metrics.computed(
    'tribune_raft_core_failure_tolerance',
    'Voters that can fail without loss of quorum, on the leader; 0 on every server while no leader commits',
    verdict(() => Math.max(0, voters().filter(isHealthy).length - Math.floor(voters().length / 2) - 1)),
  );
}

const isVoter = ({ suffrage }: PeerStatus): boolean => suffrage === 'voter';
