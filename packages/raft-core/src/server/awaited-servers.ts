import type { Logger } from '@tribune/platform';
import { serverOf, servingTags, waitingTags } from '@tribune/model';
import type { NodeStatus } from '../node/outcomes';
import type { LanMembers } from './lan-members';
import type { OwnTags } from './own-tags';

export interface AwaitedServersCollaborators {
  readonly members: LanMembers;
  readonly tags: OwnTags;
  readonly logger: Logger;
  readonly status: () => Pick<NodeStatus, 'firstIndex' | 'lastIndex' | 'peers' | 'hasConfiguration'>;
}

/**
 * Whom a server waits for until it knows a leader.
 *
 * A new server that finds servers of Consul waits until all of them are replaced. Meanwhile it calls itself a client agent, so that
 * agents do not ask it, and Consul's servers do not count it. To a server that has a leader they are a mistake: there are two states.
 */
export class AwaitedServers {
  private hasLeader = false;
  private hasFollowed = false;
  private isApart = false;
  private lastReason = '';
  private readonly reported = new Set<string>();
  private unfollow: (() => void) | undefined;

  constructor(private readonly collaborators: AwaitedServersCollaborators) {}

  /** A server that `hasFollowed` Consul's leader waits for nobody: Consul can no longer commit, and its agents need this server. */
  start(hasFollowed = false): void {
    this.hasFollowed = hasFollowed;
    if (hasFollowed) for (const { name } of this.collaborators.members.consulServers()) this.reported.add(name);
    this.unfollow = this.collaborators.members.follow(() => this.compare());
    this.compare();
  }

  stop(): void {
    this.unfollow?.();
  }

  /** This server knows a leader: from now on it is a server for everybody. */
  leaderFound(): void {
    this.hasLeader = true;
    this.isApart = false;
    this.tell();
    this.compare();
  }

  /** The address of a server of Consul whose state this one has, and waits to continue. */
  get address(): string | undefined {
    const [first] = this.collaborators.status().hasConfiguration ? this.consul() : [];
    return first && serverOf(first)?.rpcAddress;
  }

  reason(): string {
    const consul = this.consul()
      .map(({ name }) => name)
      .sort();
    if (consul.length > 0) return `this server waits until the servers of Consul are replaced: ${consul.join(', ')}`;
    const missing = this.missingPeers();
    return `no leader is known yet${missing.length > 0 ? `: waiting for ${missing.join(', ')}` : ''}`;
  }

  /** Once for each reason. */
  log(): void {
    const reason = this.reason();
    if (this.hasLeader || reason === this.lastReason) return;
    this.lastReason = reason;
    this.collaborators.logger.warn('not ready yet', { reason });
  }

  private consul(): ReturnType<LanMembers['consulServers']> {
    return this.hasLeader || this.hasFollowed || !this.isNew() ? [] : this.collaborators.members.consulServers();
  }

  /** No leader has ever sent it an entry, whether it continues the state of a server of Consul or has none. */
  private isNew(): boolean {
    const { firstIndex, lastIndex } = this.collaborators.status();
    return firstIndex > lastIndex;
  }

  private missingPeers(): readonly string[] {
    const { members, status } = this.collaborators;
    const { peers } = status();
    const isThere = (id: string): boolean =>
      members.serverById(id)?.status === 'alive' && members.standingOf(id) !== 'foreign';
    return peers
      .filter(({ id, suffrage }) => suffrage === 'voter' && !isThere(id))
      .map(({ id, address }) => members.serverById(id)?.name ?? address);
  }

  private compare(): void {
    if (this.consul().length > 0) {
      this.log();
      if (!this.isApart) {
        this.isApart = true;
        this.tell();
      }
      return;
    }
    for (const { name } of this.collaborators.members.consulServers()) this.report(name);
  }

  private report(node: string): void {
    if (this.reported.has(node)) return;
    this.reported.add(node);
    const text = 'a server of Consul is in this datacenter: stop it, because agents that use it see another state';
    this.collaborators.logger.error(text, { node });
  }

  private tell(): void {
    this.collaborators.tags.change('whether this server waits', (tags) =>
      this.isApart ? waitingTags(servingTags(tags)) : servingTags(tags),
    );
  }
}
