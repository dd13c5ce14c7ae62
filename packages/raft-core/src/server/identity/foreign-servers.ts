import type { Clock, Logger, Timer } from '@tribune/platform';
import type { ForeignServerInfo } from '@tribune/protocol';
import type { ServerId } from '../../core/message';
import type { NodeStatus } from '../../node/outcomes';
import type { GossipServer, LanMembers, Standing } from '../lan-members';
import type { ServerReport } from '../server-report';
import type { ClusterIdentity } from './cluster-identity';
import { explanationOf, kinshipOf, type Kinship, type OwnView } from './kinship';

const REVIEW_MS = 250;
/** A server is asked again after this time, because it may have founded a cluster or lost its log since. */
const VALID_MS: Readonly<Record<Kinship, number>> = { own: 2_000, rival: REVIEW_MS, foreign: 5_000 };
/** No election takes this long to reach every server, so a rival that lasts is another cluster. */
const RIVALRY_MS = 10_000;

interface Finding {
  readonly kinship: Kinship;
  readonly cluster: string | undefined;
  readonly atMs: number;
  readonly rivalSinceMs?: number | undefined;
}

export interface ForeignServersCollaborators {
  readonly identity: Pick<ClusterIdentity, 'id'>;
  readonly members: Pick<LanMembers, 'allServers' | 'serverById' | 'follow' | 'standingChanged'>;
  readonly status: () => Pick<NodeStatus, 'id' | 'leaderId' | 'peers' | 'recovering'>;
  readonly ask: (address: string) => Promise<ServerReport>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Finds out which servers belong to other clusters. It asks every server that is not evidently a member of this one. */
export class ForeignServers {
  private readonly findings = new Map<ServerId, Finding>();
  /** These servers have sent a message that nothing vouched for. */
  private readonly doubted = new Set<ServerId>();
  private readonly asking = new Set<ServerId>();
  private timer: Timer | undefined;
  private unfollow: (() => void) | undefined;

  constructor(private readonly collaborators: ForeignServersCollaborators) {}

  start(): void {
    const { members } = this.collaborators;
    this.unfollow = members.follow(({ member }) => {
      if (member.tags.port !== undefined) this.review();
    });
    this.review();
  }

  stop(): void {
    this.unfollow?.();
    this.unfollow = undefined;
    this.timer?.cancel();
  }

  standingOf(id: ServerId): Standing {
    const kinship = this.findings.get(id)?.kinship;
    return kinship === undefined || kinship === 'rival' ? 'unknown' : kinship;
  }

  /** The foreign servers that are alive. */
  list(): readonly ForeignServerInfo[] {
    return [...this.findings].flatMap(([id, { kinship, cluster }]) => {
      const server = this.collaborators.members.serverById(id);
      return kinship === 'foreign' && server?.status === 'alive' ? [this.infoOf(id, cluster)] : [];
    });
  }

  doubt(id: ServerId): void {
    if (this.doubted.has(id) || this.findings.has(id)) return;
    this.doubted.add(id);
    this.review();
  }

  /** The server has named another cluster ID in a message. */
  found(id: ServerId, cluster: string): void {
    const known = this.findings.get(id);
    if (known?.kinship !== 'foreign' || known.cluster !== cluster) this.record(id, 'foreign', cluster);
  }

  /** Asks the servers whose standing is open, and repeats that for as long as there are any. */
  review(): void {
    if (!this.unfollow) return;
    const { clock } = this.collaborators;
    const open = this.openServers();
    for (const [id, finding] of this.findings)
      if (!open.has(id) && this.isObsolete(id, finding)) this.findings.delete(id);
    for (const [id, address] of open) if (this.isDue(id)) void this.ask(id, address);
    this.timer?.cancel();
    if (open.size + this.findings.size > 0) this.timer = clock.setTimer(REVIEW_MS, () => this.review());
  }

  /** Returns their addresses by ID. */
  private openServers(): ReadonlyMap<ServerId, string> {
    const { members, status } = this.collaborators;
    const { id: self, peers } = status();
    const open = new Map<ServerId, string>();
    for (const server of members.allServers())
      if (server.id !== self && server.status === 'alive' && this.isOpen(server, peers))
        open.set(server.id, server.rpcAddress);
    for (const id of this.doubted) {
      const address = members.serverById(id)?.rpcAddress ?? peers.find((peer) => peer.id === id)?.address;
      if (address === undefined) this.doubted.delete(id);
      else open.set(id, address);
    }
    return open;
  }

  /** Gossip can be out of date, so a tag is only a reason to ask. */
  private isOpen({ id, cluster }: GossipServer, peers: NodeStatus['peers']): boolean {
    const own = this.collaborators.identity.id;
    if ((this.findings.get(id)?.kinship ?? 'own') !== 'own') return true;
    const peer = peers.find((one) => one.id === id);
    // A server without a log has no cluster to compare with.
    if (!peer) return peers.length > 0;
    return cluster === undefined ? peer.suffrage === 'learner' : own !== undefined && cluster !== own;
  }

  /** A foreign server stays foreign while it is down, so that this cluster does not remove it from the gossip pool of its own. */
  private isObsolete(id: ServerId, { kinship }: Finding): boolean {
    const status = this.collaborators.members.serverById(id)?.status;
    if (kinship === 'foreign' && status === 'failed') return false;
    return (status !== undefined && status !== 'alive') || this.isDue(id);
  }

  private isDue(id: ServerId): boolean {
    const finding = this.findings.get(id);
    if (this.asking.has(id)) return false;
    return !finding || this.collaborators.clock.monotonicMs() - finding.atMs >= VALID_MS[finding.kinship];
  }

  private async ask(id: ServerId, address: string): Promise<void> {
    this.asking.add(id);
    // A server that is still starting does not answer, and the next review asks it again.
    const report = await this.collaborators.ask(address).catch(() => undefined);
    this.asking.delete(id);
    if (!this.unfollow) return;
    if (!report) return this.unanswered(id);
    this.doubted.delete(id);
    this.record(id, kinshipOf(this.ownView(), { ...report, id }), report.cluster);
  }

  private unanswered(id: ServerId): void {
    const { members, clock } = this.collaborators;
    const finding = this.findings.get(id);
    if (members.serverById(id)?.status !== 'alive') this.doubted.delete(id);
    if (finding?.kinship === 'foreign') this.findings.set(id, { ...finding, atMs: clock.monotonicMs() });
    else this.findings.delete(id);
  }

  private record(id: ServerId, found: Kinship, cluster: string | undefined): void {
    const { clock, logger, members } = this.collaborators;
    const atMs = clock.monotonicMs();
    const before = this.standingOf(id);
    const rivalSinceMs = found === 'rival' ? (this.findings.get(id)?.rivalSinceMs ?? atMs) : undefined;
    const hasLasted = rivalSinceMs !== undefined && atMs - rivalSinceMs >= RIVALRY_MS;
    this.findings.set(id, { kinship: hasLasted ? 'foreign' : found, cluster, atMs, rivalSinceMs });
    const standing = this.standingOf(id);
    if (standing === before) return;
    if (standing === 'foreign') logger.error('ignoring a server of another cluster', { ...this.infoOf(id, cluster) });
    members.standingChanged(id);
    this.review();
  }

  private ownView(): OwnView {
    const { id, leaderId, peers, recovering } = this.collaborators.status();
    const cluster = this.collaborators.identity.id;
    const voters = peers.filter(({ suffrage }) => suffrage === 'voter').map((peer) => peer.id);
    return { id, cluster, leaderId, voters, isNew: voters.length === 0 || (recovering && cluster === undefined) };
  }

  private infoOf(id: ServerId, cluster: string | undefined): ForeignServerInfo {
    const { members, identity } = this.collaborators;
    const { name: node = '', rpcAddress: address = '' } = members.serverById(id) ?? {};
    return { node, address, id, cluster: cluster ?? '', ...explanationOf(identity.id, cluster) };
  }
}
