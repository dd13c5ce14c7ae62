import { isVoter } from '../../core/membership';
import type { Configuration, ServerId } from '../../core/message';
import type { GatedCore, GatedMessage, PeerGate, SenderFacts } from '../../node/peer-gate';
import type { ClusterIdentity } from './cluster-identity';
import type { ForeignServers } from './foreign-servers';

/**
 * Keeps the messages of other clusters from the core (R30). A message that neither the cluster ID nor the configuration vouches for
 * is dropped while its sender is asked about its cluster. Consensus repeats it.
 */
export class MessageGate implements PeerGate {
  constructor(
    private readonly identity: Pick<ClusterIdentity, 'id' | 'adopt'>,
    private readonly servers: Pick<ForeignServers, 'standingOf' | 'doubt' | 'found'>,
    /** Whether a server is older than the oldest peer of this release. */
    private readonly isRefused: (id: ServerId) => boolean,
    /** Judges the messages of this cluster. @default it admits them all */
    private readonly next?: PeerGate,
  ) {}

  admits(message: GatedMessage, sender: SenderFacts, core: GatedCore): boolean {
    const { cluster } = sender;
    const { identity, servers } = this;
    const { from } = message;
    if (this.isRefused(from)) return false;
    if (cluster !== undefined && identity.id !== undefined && cluster !== identity.id) {
      servers.found(from, cluster);
      return false;
    }
    if (isSecondLeader(message, core) || !this.isVouchedFor(message, cluster, core)) {
      servers.doubt(from);
      return false;
    }
    if (this.next?.admits(message, sender, core) === false) return false;
    if (cluster !== undefined && identity.id === undefined && isAuthority(message, core)) identity.adopt(cluster);
    return true;
  }

  private isVouchedFor(message: GatedMessage, cluster: string | undefined, core: GatedCore): boolean {
    const { from } = message;
    const { configuration, leaderId } = core;
    if (from === leaderId) return true;
    if (cluster !== undefined && cluster === this.identity.id && isMember(configuration, from)) return true;
    const standing = this.servers.standingOf(from);
    if (standing !== 'unknown') return standing === 'own';
    // The core counts responses only from its members, and one of a known term deposes nobody.
    if (!isRequest(message) && message.term <= core.term) return true;
    if (configuration.voters.length === 0) return leaderId === undefined;
    return isVoter(configuration, from) && (leaderId === undefined || !isFromLeader(message));
  }
}

export const isFromLeader = ({ type }: GatedMessage): boolean =>
  type === 'append' || type === 'heartbeat' || type === 'installSnapshot' || type === 'timeoutNow';

const isRequest = (message: GatedMessage): boolean => isFromLeader(message) || message.type === 'voteRequest';

/** One cluster never has two leaders in a term, whatever the sender claims to belong to. */
const isSecondLeader = (message: GatedMessage, { term, leaderId }: GatedCore): boolean =>
  message.term === term && leaderId !== undefined && message.from !== leaderId && isFromLeader(message);

/** A server learns its cluster ID from the leader that it is about to follow, or from one of its voters. */
const isAuthority = (message: GatedMessage, { term, configuration }: GatedCore): boolean =>
  (isFromLeader(message) && message.term >= term) || isVoter(configuration, message.from);

const isMember = (configuration: Configuration, id: ServerId): boolean =>
  isVoter(configuration, id) || configuration.learners.some((learner) => learner.id === id);
