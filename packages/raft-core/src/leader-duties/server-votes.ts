import {
  nextVoteChange,
  voteLabels,
  voteRules,
  type RatedServer,
  type VoteChange,
  type VoteTags,
} from '@tribune/model';
import type { View } from '@tribune/state-store';
import type { NodeStatus, PeerStatus } from '../node/outcomes';
import type { GossipServer } from '../server/lan-members';
import type { AutopilotSettings } from './autopilot-settings';
import { isGone } from './clean-up-dead-servers';
import type { ServerHealthRecord } from './server-health';

/** The rules of autopilot about votes, for the servers as the leader sees them. */
export class ServerVotes {
  constructor(
    private readonly health: ServerHealthRecord,
    private readonly settings: () => AutopilotSettings,
    private readonly view: Pick<View, 'tables'>,
  ) {}

  /** `isAlive` tells which servers can get a vote. */
  next(
    { peers, id: own }: Pick<NodeStatus, 'peers' | 'id'>,
    servers: readonly GossipServer[],
    isAlive: (id: string) => boolean,
  ): VoteChange | undefined {
    const tags = voteTags(this.settings());
    const rate = (peer: PeerStatus): RatedServer => {
      const { id, suffrage } = peer;
      const server = servers.find((one) => one.id === id);
      const meta = server && this.view.tables.nodes.get(server.name)?.meta;
      // Its agent writes the metadata some seconds after it has joined.
      const isLabelled = (tags.zone === '' && tags.version === '') || meta != null;
      return {
        id,
        isLeader: id === own,
        isVoter: suffrage === 'voter',
        isHealthy: this.health.of(id)?.healthy ?? false,
        isReady: isLabelled && isAlive(id) && this.health.isStable(id),
        isGone: id !== own && (server?.status === 'left' || isGone(peer, servers)),
        isReadReplica: server?.isReadReplica ?? false,
        ...voteLabels(meta, tags),
      };
    };
    return nextVoteChange(peers.map(rate), voteRules(tags));
  }

  /** Returns whether it is normal for this server to have no vote: it is a read replica, or belongs to a redundancy zone. */
  mayStandBy({ name, isReadReplica }: GossipServer): boolean {
    return isReadReplica || voteLabels(this.view.tables.nodes.get(name)?.meta, voteTags(this.settings())).zone !== '';
  }
}

const voteTags = ({ redundancyZoneTag, upgradeVersionTag, disableUpgradeMigration }: AutopilotSettings): VoteTags => ({
  zone: redundancyZoneTag,
  version: disableUpgradeMigration ? '' : upgradeVersionTag,
});
