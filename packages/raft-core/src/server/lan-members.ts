import { Followed, type Clock, type Logger, type Startable } from '@tribune/platform';
import {
  COMPONENT_GRACE_MS,
  hasSeparateGossip,
  isOfConsul,
  LEVEL,
  memberRefusal,
  MISSING_TAG,
  missingComponents,
  nodeOfMember,
  OLDEST_PEER,
  RESTART_TAG,
  serverOf,
  servingTags,
  type Member,
  type MemberStatus,
  type ServerTags,
} from '@tribune/model';
import { followMembership, type MembershipApi, type MembershipEvent } from '@tribune/protocol';
import type { StoredName } from '@tribune/tenancy';

/** A member with the stored name of its node. */
export interface NodeMember extends Member {
  readonly name: StoredName;
}

/** A server of this datacenter, according to gossip. */
export interface GossipServer extends ServerTags {
  readonly name: StoredName;
  /** A server without its `raft-core` has failed, even if its `gossip` is alive. */
  readonly status: MemberStatus;
  /** It runs, but is older than the oldest peer of this release. */
  readonly isRefused?: boolean;
}

/** Whether a server is known to have the log of this cluster or none (`own`), or that of another cluster. */
export type Standing = 'own' | 'foreign' | 'unknown';

/** A change of one member. `known` also for members that existed when the subscription began. */
export interface MemberChange {
  readonly kind: 'known' | 'reaped';
  readonly member: NodeMember;
}

/** An agent that has announced a restart may be away for this long after gossip has missed it. */
const RESTART_GRACE_MS = 60_000;

/** Agents of different partitions can have the same name, so each gets the stored name of its node. */
const asNode = (member: Member): NodeMember => ({ ...member, name: nodeOfMember(member) });

/** The members of the LAN pools by the names of their nodes, and the servers by id. */
export class LanMembers implements Startable {
  /** The members stay as they were while `gossip` is away. Whatever changes the cluster must get them from here. */
  readonly copy = new Followed<LanMembers>();
  private readonly byName = new Map<StoredName, NodeMember>();
  /** Needed for every request; there are few servers among thousands of members. */
  private readonly serversByName = new Map<string, GossipServer>();
  private readonly consulByName = new Map<string, NodeMember>();
  /** When the grace of each restarting member ends, on the monotonic clock. */
  private readonly graceEndsMs = new Map<string, number>();
  private readonly listeners = new Set<(change: MemberChange) => void>();
  private readonly abort = new AbortController();
  private watching: Promise<void> | undefined;
  private lowest = LEVEL;
  /** Whether the gossip of this server is missing, so that the members are as it last saw them. */
  lacksGossip = false;

  constructor(
    private readonly datacenter: string,
    private readonly collaborators: {
      readonly membership: MembershipApi;
      readonly clock: Clock;
      readonly logger: Logger;
    },
    readonly standingOf: (id: string) => Standing = () => 'own',
  ) {}

  async start(): Promise<void> {
    this.watching ??= followMembership(
      this.collaborators,
      this.abort.signal,
      (event) => this.observe(event),
      () => this.copy.lose(),
    );
  }

  async stop(): Promise<void> {
    this.abort.abort();
    await this.watching;
  }

  all(): readonly NodeMember[] {
    return [...this.byName.values()];
  }

  get(name: StoredName): NodeMember | undefined {
    return this.byName.get(name);
  }

  /** The servers, without those of other clusters and those that are refused. */
  servers(): readonly GossipServer[] {
    return this.allServers().filter(({ id, isRefused }) => !isRefused && this.standingOf(id) !== 'foreign');
  }

  isRefused(id: string): boolean {
    return this.serverById(id)?.isRefused === true;
  }

  allServers(): readonly GossipServer[] {
    return [...this.serversByName.values()];
  }

  liveServersBeside(id: string, cluster: string): readonly NodeMember[] {
    const live = this.servers().filter((one) => one.id !== id && one.status === 'alive' && one.cluster === cluster);
    return live.map(({ name }) => this.byName.get(name)!);
  }

  /** Without its gossip, this server changes its own member as gossip would have. */
  noteOwnMissing(id: string, kinds: readonly string[]): void {
    this.lacksGossip = kinds.includes('gossip');
    const server = this.lacksGossip ? this.serverById(id) : undefined;
    const own = server && this.byName.get(server.name);
    if (!own || own.tags[MISSING_TAG] === kinds.join()) return;
    this.observe({
      kind: 'update',
      pool: 'lan',
      member: { ...own, tags: { ...own.tags, [MISSING_TAG]: kinds.join() } },
    });
  }

  /** Tells the listeners about a server again, because more is known about its cluster. */
  standingChanged(id: string): void {
    this.compareLevels();
    for (const { name } of this.allServers().filter((server) => server.id === id))
      this.notify({ kind: 'known', member: this.byName.get(name)! });
  }

  /** Returns how much longer the failure of a member does not count because it is restarting, or 0. */
  restartGraceMs(name: StoredName): number {
    return Math.max(0, (this.graceEndsMs.get(name) ?? -Infinity) - this.collaborators.clock.monotonicMs());
  }

  /** Servers of Consul in this datacenter that are alive. */
  consulServers(): readonly NodeMember[] {
    return [...this.consulByName.values()];
  }

  /** Whether gossip knows this id as that of a server of Consul, alive or not, and of none of Tribune. */
  isOnlyOfConsul(id: string): boolean {
    return !this.serverById(id) && this.all().some((member) => member.tags.id === id && isOfConsul(member));
  }

  /** The lowest level of this server and of those that have not left. */
  get lowestLevel(): number {
    return this.lowest;
  }

  /** The server of a gossip member, if it belongs to this datacenter. One of Consul must never become a peer. */
  server(member: NodeMember): GossipServer | undefined {
    // One that waits is a server for the others.
    const tags = isOfConsul(member) ? undefined : serverOf({ ...member, tags: servingTags(member.tags) });
    if (!tags || tags.id === '' || tags.datacenter !== this.datacenter) return undefined;
    const isDead = member.status === 'alive' && missingComponents(member.tags).includes('raft-core');
    const isRefused = member.status === 'alive' && memberRefusal(member) !== undefined;
    return { ...tags, name: member.name, status: isDead ? 'failed' : member.status, ...(isRefused && { isRefused }) };
  }

  /** If several use the id (a copied data directory), the one at `knownAddress`, the address in the configuration. */
  serverById(id: string, knownAddress?: string): GossipServer | undefined {
    let found: GossipServer | undefined;
    for (const server of this.serversByName.values()) {
      if (server.id !== id) continue;
      const isBetter = server.status === 'alive' && found?.status !== 'alive';
      if (!found || isBetter || (server.status === 'alive' && server.rpcAddress === knownAddress)) found = server;
    }
    return found;
  }

  follow(listener: (change: MemberChange) => void): () => void {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  }

  private observe(event: MembershipEvent): void {
    if (event.kind === 'userEvent' || event.pool !== 'lan') return;
    if (event.kind === 'snapshot') return this.replaceAll(event.members.map(asNode));
    const member = asNode(event.member);
    if (event.kind === 'reap') this.forget(member.name);
    else this.keep(member);
    this.notify({ kind: event.kind === 'reap' ? 'reaped' : 'known', member });
  }

  private replaceAll(members: readonly NodeMember[]): void {
    const names = new Set(members.map(({ name }) => name));
    for (const name of [...this.byName.keys()]) if (!names.has(name)) this.forget(name);
    for (const member of members) this.keep(member);
    for (const member of members) this.notify({ kind: 'known', member });
    this.copy.set(this);
  }

  private keep(member: NodeMember): void {
    this.byName.set(member.name, member);
    this.noteRestart(member);
    const server = this.server(member);
    if (server) this.serversByName.set(member.name, server);
    else this.serversByName.delete(member.name);
    const isConsul = member.status === 'alive' && isOfConsul(member) && member.tags.dc === this.datacenter;
    if (isConsul) this.consulByName.set(member.name, member);
    else this.consulByName.delete(member.name);
    this.compareLevels();
  }

  private noteRestart({ name, status, tags }: NodeMember): void {
    const graceMs = RESTART_TAG in tags ? RESTART_GRACE_MS : hasSeparateGossip(tags) ? COMPONENT_GRACE_MS : 0;
    if (status !== 'failed' || graceMs === 0) this.graceEndsMs.delete(name);
    else if (!this.graceEndsMs.has(name)) this.graceEndsMs.set(name, this.collaborators.clock.monotonicMs() + graceMs);
  }

  private forget(name: string): void {
    for (const members of [this.byName, this.serversByName, this.consulByName, this.graceEndsMs]) members.delete(name);
    this.compareLevels();
  }

  private compareLevels(): void {
    const servers = this.servers().filter(({ status }) => status !== 'left');
    this.lowest = Math.max(OLDEST_PEER.level, Math.min(LEVEL, ...servers.map(({ level }) => level)));
  }

  private notify(change: MemberChange): void {
    for (const listener of this.listeners) listener(change);
  }
}
