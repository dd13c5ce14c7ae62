import { messageOf, type Timer } from '@tribune/platform';
import type { StoredName } from '@tribune/tenancy';
import { majorityOf } from '../core/quorum';
import type { NodeStatus, PeerStatus } from '../node/outcomes';
import type { GossipServer, LanMembers } from '../server/lan-members';
import type { AutopilotSettings } from './autopilot-settings';
import type { Duty, DutyCollaborators } from './duty';
import type { PeerControl } from './maintain-peers';
import { isSilent } from './server-health';

/** Consul's autopilot interval. */
const INTERVAL_MS = 10_000;

/** A failed peer. Without a name gossip does not know it: its successor uses the name, or all servers were restarted. */
export interface DeadServer {
  readonly id: string;
  readonly name: StoredName | undefined;
}

/**
 * Peers to remove. Voters only if the remaining ones can then lose one more server. Otherwise their data may come back, and a
 * container that returns within a minute keeps its vote.
 */
export function deadServers(
  { peers, id: own }: Pick<NodeStatus, 'peers' | 'id'>,
  servers: readonly GossipServer[],
  { cleanupDeadServers, minQuorum }: AutopilotSettings,
): readonly DeadServer[] {
  if (!cleanupDeadServers) return [];
  const isDead = (peer: PeerStatus): boolean => peer.id !== own && isGone(peer, servers);
  const nameOf = (id: string): StoredName | undefined => servers.find((server) => server.id === id)?.name;
  const voters = peers.filter(({ suffrage }) => suffrage === 'voter');
  const deadVoters = voters.filter(isDead);
  const remaining = voters.length - deadVoters.length;
  const helps = majorityOf(remaining) < majorityOf(voters.length) && remaining > deadVoters.length;
  const dead = helps && remaining >= minQuorum ? peers.filter(isDead) : peers.filter(isDead).filter(isLearner);
  return dead.map(({ id }) => ({ id, name: nameOf(id) }));
}

/** It does not answer the leader, and gossip has noticed. */
export function isGone(peer: PeerStatus, servers: readonly GossipServer[]): boolean {
  return isSilent(peer) && servers.every((server) => server.id !== peer.id || server.status === 'failed');
}

const isLearner = ({ suffrage }: PeerStatus): boolean => suffrage === 'learner';

/**
 * Removes failed servers, so that they do not count for the quorum after they were replaced. Those that gossip knows are only
 * marked as left there; other duties then update Raft and the catalog. That ends the sessions of the node, so a server with sessions
 * that outlast its failure first leaves only Raft.
 */
export class CleanUpDeadServers implements Duty {
  readonly name = 'clean-up-dead-servers';
  private timer: Timer | undefined;

  constructor(
    private readonly control: PeerControl,
    private readonly members: LanMembers,
    private readonly settings: () => AutopilotSettings,
    private readonly collaborators: Pick<DutyCollaborators, 'clock' | 'logger' | 'view'> & {
      readonly forceLeave: (name: string) => Promise<unknown>;
    },
  ) {}

  begin(): void {
    this.timer = this.collaborators.clock.setTimer(INTERVAL_MS, () => {
      void this.work();
      this.begin();
    });
  }

  end(): void {
    this.timer?.cancel();
    this.timer = undefined;
  }

  private async work(): Promise<void> {
    for (const server of deadServers(this.control.status(), this.servers(), this.settings())) {
      // A removal takes seconds: the next server may have returned meanwhile.
      if (this.isStillGone(server.id)) await this.tryToRemove(server);
    }
    for (const { name } of this.members.servers()) {
      const member = this.members.get(name);
      const server = member && this.members.server(member);
      if (server && this.isLeftOver(server)) await this.tryToRemove(server);
    }
  }

  /** A server that is restarting counts as alive. */
  private servers(): readonly GossipServer[] {
    const { members } = this;
    return members.servers().map((one) => (members.restartGraceMs(one.name) > 0 ? { ...one, status: 'alive' } : one));
  }

  /** It has failed, and neither Raft nor a session needs it. */
  private isLeftOver({ id, name, status }: GossipServer): boolean {
    if (status !== 'failed' || !this.settings().cleanupDeadServers || !this.mayLeaveGossip(name)) return false;
    return this.control.status().peers.every((peer) => peer.id !== id);
  }

  /** A `gossip` that has outlived its `raft-core` would refute that it has left. */
  private mayLeaveGossip(node: StoredName): boolean {
    const hasSessions = this.collaborators.view.tables.sessions.onNode(node).length > 0;
    return !hasSessions && this.members.get(node)?.status !== 'alive';
  }

  /** After a failure, the next round tries again. */
  private async tryToRemove({ name, id }: DeadServer): Promise<void> {
    if (!this.timer) return;
    const { logger } = this.collaborators;
    logger.warn('removing a dead server', { node: name, id });
    await this.remove({ name, id }).catch((error: unknown) =>
      logger.warn('a dead server could not be removed', { node: name, id, reason: messageOf(error) }),
    );
  }

  private isStillGone(id: string): boolean {
    const peer = this.control.status().peers.find((one) => one.id === id);
    return peer !== undefined && isGone(peer, this.servers());
  }

  private async remove({ name, id }: DeadServer): Promise<void> {
    if (name !== undefined && this.mayLeaveGossip(name)) return void (await this.collaborators.forceLeave(name));
    const outcome = await this.control.changeMembership([{ kind: 'remove', id }]);
    if (outcome.kind !== 'changed') throw new Error('reason' in outcome ? outcome.reason : outcome.kind);
  }
}
