import type { Timer } from '@tribune/platform';
import type { VoteChange } from '@tribune/model';
import type { MembershipChange } from '../core/membership';
import type { Server } from '../core/message';
import type { MembershipOutcome, NodeStatus, PeerStatus, TransferOutcome } from '../node/outcomes';
import type { GossipServer, LanMembers } from '../server/lan-members';
import type { Duty, DutyCollaborators } from './duty';
import { isSilent, type ServerHealthRecord } from './server-health';
import type { ServerVotes } from './server-votes';
import { missingQuorumWithout } from './working-voters';

/** What this duty needs from consensus. */
export interface PeerControl {
  status(): NodeStatus;
  changeMembership(changes: readonly MembershipChange[]): Promise<MembershipOutcome>;
}

export interface VoteControl extends PeerControl {
  transferLeadership(to: string): Promise<TransferOutcome>;
}

/** One step towards the wanted configuration. */
export type PeerStep =
  | { readonly kind: 'change'; readonly changes: readonly MembershipChange[] }
  | { readonly kind: 'transfer'; readonly to: string };

const INTERVAL_MS = 1_000;
/** Writes wait during a transfer: after a failed one, the next has time. */
const TRANSFER_RETRY_MS = 30_000;

/**
 * Keeps the Raft configuration consistent with the servers in gossip. A new server is added as a learner. It becomes a
 * voter after it was healthy for long enough, which includes that it caught up, if `ServerVotes` has a vote for it. A server
 * that left is removed, once the others have a quorum without it. A failed one stays, since it may return with its log.
 */
export class MaintainPeers implements Duty {
  readonly name = 'maintain-peers';
  private readonly gone = new Set<string>();
  /** Names of servers that were reported for using the id of another server. */
  private readonly duplicates = new Set<string>();
  private timer: Timer | undefined;
  private leading = false;
  private working = false;
  private unfollow: (() => void) | undefined;
  private transferAtMs = 0;

  constructor(
    private readonly control: VoteControl,
    private readonly members: LanMembers,
    private readonly collaborators: Pick<DutyCollaborators, 'clock' | 'logger'>,
    private readonly health: ServerHealthRecord,
    private readonly votes: ServerVotes,
  ) {}

  begin(): void {
    this.leading = true;
    this.unfollow = this.members.follow(({ kind, member }) => {
      const server = this.members.server(member);
      if (!server) return;
      if (kind === 'reaped') this.gone.add(server.id);
      else if (member.status === 'alive') this.gone.delete(server.id);
      void this.work();
    });
    this.tick();
  }

  end(): void {
    this.leading = false;
    this.unfollow?.();
    this.timer?.cancel();
    this.gone.clear();
    this.health.clear();
  }

  private tick(): void {
    this.timer = this.collaborators.clock.setTimer(INTERVAL_MS, () => this.tick());
    // A change that cannot be committed must not keep the health from before it.
    if (this.working) this.health.observe(this.control.status(), this.members.servers());
    void this.work();
  }

  private async work(): Promise<void> {
    if (this.working) return;
    this.working = true;
    try {
      for (let step = this.next(); step; step = this.next()) {
        if (!(await (step.kind === 'change' ? this.change(step.changes) : this.transfer(step.to)))) break;
      }
    } finally {
      this.working = false;
    }
  }

  private next(): PeerStep | undefined {
    if (!this.leading) return undefined;
    const status = this.control.status();
    const servers = this.members.servers();
    this.health.observe(status, servers);
    this.reportDuplicates(status, servers);
    // After a cutover, the last server of Consul is still among the voters.
    const former = status.peers.find(({ id }) => id !== status.id && this.members.isOnlyOfConsul(id));
    // Two clusters can add the same empty server, which then follows only one of them.
    const foreign = status.peers.find(
      ({ id, suffrage }) => suffrage === 'learner' && this.members.standingOf(id) === 'foreign',
    );
    const removed = former ?? foreign;
    if (removed) return { kind: 'change', changes: [{ kind: 'remove', id: removed.id }] };
    const eligible = servers.filter((server) => this.isEligible(server, status));
    return nextStep(status, eligible, this.gone, (isAlive) => this.votes.next(status, servers, isAlive));
  }

  /** A server is added only after it has said that it has no log, or that of this cluster. */
  private isEligible({ id }: GossipServer, { peers }: NodeStatus): boolean {
    return peers.some((peer) => peer.id === id) || this.members.standingOf(id) === 'own';
  }

  private reportDuplicates({ peers }: NodeStatus, servers: readonly GossipServer[]): void {
    for (const server of servers) {
      const { id, name, status, rpcAddress: address } = server;
      if (status !== 'alive' || this.duplicates.has(name) || !hasDuplicateId(server, servers, peers)) continue;
      this.duplicates.add(name);
      this.collaborators.logger.error('two servers use the same node id: this one runs on a copied data directory', {
        id,
        node: name,
        address,
      });
    }
  }

  private async change(changes: readonly MembershipChange[]): Promise<boolean> {
    const { logger } = this.collaborators;
    logger.info('changing the Raft configuration', { changes });
    const outcome = await this.control.changeMembership(changes);
    if (outcome.kind === 'changed') return true;
    const reason = 'reason' in outcome ? outcome.reason : outcome.kind;
    logger.warn('the Raft configuration was not changed', { changes, reason });
    return false;
  }

  private async transfer(to: string): Promise<boolean> {
    const { clock, logger } = this.collaborators;
    if (clock.monotonicMs() < this.transferAtMs) return false;
    this.transferAtMs = clock.monotonicMs() + TRANSFER_RETRY_MS;
    logger.info('transferring leadership to a server that keeps its vote', { to });
    const outcome = await this.control.transferLeadership(to);
    if (outcome.kind === 'transferred') return true;
    logger.warn('leadership was not transferred', { to, reason: 'reason' in outcome ? outcome.reason : outcome.kind });
    return false;
  }
}

/** The next single step towards the wanted configuration; undefined when there is none. */
export function nextStep(
  status: NodeStatus,
  servers: readonly GossipServer[],
  gone: ReadonlySet<string>,
  nextVotes: (isAlive: (id: string) => boolean) => VoteChange | undefined,
): PeerStep | undefined {
  const change = (...changes: readonly MembershipChange[]): PeerStep => ({ kind: 'change', changes });
  const { peers } = status;
  const alive = servers.filter((server) => server.status === 'alive' && !hasDuplicateId(server, servers, peers));
  const isAlive = (id: string): boolean => alive.some((server) => server.id === id);

  for (const { id, rpcAddress: address } of alive) {
    const peer = peers.find((candidate) => candidate.id === id);
    const server = { id, address };
    if (peer?.address === address) continue;
    if (peer) return change({ kind: peer.suffrage === 'voter' ? 'addVoter' : 'addLearner', server });
    const replaced = replacedBy(server, servers, peers);
    // While a peer answers at the address, the other id is old gossip about an earlier server.
    if (!replaced.every(isSilent)) continue;
    return change(...replaced.map(({ id }) => ({ kind: 'remove', id }) as const), { kind: 'addLearner', server });
  }
  const isLeft = ({ id }: PeerStatus): boolean => id !== status.id && !isAlive(id) && hasLeft(id, servers, gone);
  // `force-leave` can name a voter that works.
  const left = peers.find((peer) => isLeft(peer) && !missingQuorumWithout(peers, peer.id));
  const votes = nextVotes(isAlive);
  // Another server gets its vote in the same step, if one can have it.
  const isReplaced = left && votes?.kind === 'votes' && votes.demote.includes(left.id);
  if (left && !isReplaced) return change({ kind: 'remove', id: left.id });
  if (votes?.kind !== 'votes') return votes && { kind: 'transfer', to: votes.to };
  return change(
    ...votes.promote.map((id) => ({ kind: 'promote', id }) as const),
    ...votes.demote.map((id) => ({ kind: id === left?.id ? 'remove' : 'demote', id }) as const),
  );
}

/**
 * A new id at the address of a peer is a server that lost its disk: the old id never returns (R13). A peer that gossip knows under
 * another name can return: containers reuse addresses.
 */
function replacedBy(
  { address }: Server,
  servers: readonly GossipServer[],
  peers: readonly PeerStatus[],
): readonly PeerStatus[] {
  const isKnown = (id: string): boolean => servers.some((server) => server.id === id);
  return peers.filter((peer) => peer.address === address && !isKnown(peer.id));
}

/** It uses the id of another server that is alive at its configured address: its data directory is a copy. */
function hasDuplicateId(
  { id, rpcAddress }: GossipServer,
  servers: readonly GossipServer[],
  peers: readonly PeerStatus[],
): boolean {
  const known = peers.find((peer) => peer.id === id)?.address;
  return (
    known !== rpcAddress &&
    servers.some((other) => other.id === id && other.status === 'alive' && other.rpcAddress === known)
  );
}

function hasLeft(id: string, servers: readonly GossipServer[], gone: ReadonlySet<string>): boolean {
  return gone.has(id) || servers.some((server) => server.id === id && server.status === 'left');
}
