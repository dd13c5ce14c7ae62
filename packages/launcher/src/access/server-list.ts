import { messageOf, sleep, type Clock, type Logger, type Random, type Timer } from '@tribune/platform';
import { isOfConsul, memberRefusal, serverOf, type Member } from '@tribune/model';
import {
  followMembership,
  LinkState,
  ServerRotation,
  type ListedServer,
  type MembershipApi,
  type MembershipEvent,
} from '@tribune/protocol';

/** Joining takes less. */
const UNKNOWN_MS = 3_000;
const POLL_MS = 10;
/** The members of a pool arrive one by one, so the agent waits this long before it settles on a cluster. */
const SETTLE_MS = 1_000;
const NONE_KNOWN =
  'no server is known: retry_join must have the address of one that this agent reaches, or the agent must be the first server (server = true, bootstrap_expect = 1)';
const ONLY_CONSUL =
  'the servers of this datacenter run Consul, which a Tribune client agent cannot use: migrate the servers first, or run Consul here';

/** Tells the state of a client agent's link what gossip knows about the servers, and lists the addresses of the own ones. */
export class ServerList {
  /** The agent has run for longer than joining takes. */
  hasWaited = false;
  private hasMembers = false;
  private readonly order: ServerRotation;
  readonly state: LinkState;
  private readonly cluster: LinkState['cluster'];
  private chosen: readonly ListedServer[] = [];
  private settling: Timer | undefined;
  /** When each live server has joined, on the monotonic clock. */
  private joinedMs = new Map<string, number>();
  private readonly agents = new Set<string>();
  /** The live servers that this agent cannot use, each with the reason. */
  private readonly unusable = new Map<string, string>();
  private readonly listeners = new Set<() => void>();
  private readonly stopping = new AbortController();

  constructor(
    private readonly datacenter: string,
    private readonly collaborators: {
      readonly membership: MembershipApi;
      readonly clock: Clock;
      readonly random: Random;
      readonly logger: Logger;
      /** The cluster that the agent had settled on before its start, and those that it had left. */
      readonly savedClusters?: readonly string[];
      readonly saveClusters?: ((ids: readonly string[]) => void) | undefined;
      /** Gossip knows a live server, after it knew none. */
      readonly found?: () => void;
      /** The server at this address runs, but belongs to another cluster than the agent does now. */
      readonly estranged?: (address: string) => void;
    },
  ) {
    this.order = new ServerRotation(collaborators.random);
    this.state = new LinkState(collaborators.clock.monotonicMs(), collaborators.savedClusters);
    this.cluster = this.state.cluster;
  }

  /** Empty while none is known. */
  addresses(): readonly string[] {
    return this.order.addresses;
  }

  /** The number of live agents in the datacenter, servers included. */
  get agentCount(): number {
    return this.agents.size;
  }

  /** The servers check tokens (`acl.enabled`), whatever this agent's configuration says. */
  get hasAccessControl(): boolean {
    return this.chosen.some(({ hasAccessControl }) => hasAccessControl);
  }

  /** Calls the listener when {@link hasAccessControl} has changed. */
  followAccessControl(listener: () => void): void {
    this.listeners.add(listener);
  }

  /** Takes a new history of the agent's feed. */
  meet(history: string): void {
    const { isReplacement } = this.cluster;
    this.cluster.meet(history);
    if (isReplacement !== this.cluster.isReplacement) this.save();
  }

  start(): void {
    void followMembership(this.collaborators, this.stopping.signal, (event) => this.take(event));
    void this.warnIfAlone();
  }

  /** Resolves when a server is known, or when gossip knows none after `rejoinMs`. It waits only a few seconds for gossip itself. */
  async whenSettled(rejoinMs: number): Promise<void> {
    const { clock } = this.collaborators;
    const endMs = clock.monotonicMs() + rejoinMs;
    const isSettled = (): boolean => this.addresses().length > 0 || (this.hasMembers && clock.monotonicMs() >= endMs);
    while (!isSettled() && !this.hasWaited) await sleep(clock, POLL_MS);
  }

  stop(): void {
    this.stopping.abort();
    this.settling?.cancel();
  }

  /** Every request fails then, with Consul's short error: the log says what to do. */
  private async warnIfAlone(): Promise<void> {
    const { clock, logger } = this.collaborators;
    const { signal } = this.stopping;
    await sleep(clock, UNKNOWN_MS, signal);
    if (!signal.aborted && this.addresses().length === 0) logger.warn(this.obstacle ?? NONE_KNOWN);
    this.hasWaited = true;
  }

  /** Why the agent has no server although it knows some. */
  private get obstacle(): string | undefined {
    return this.addresses().length === 0 ? this.unusable.values().next().value : undefined;
  }

  private take(event: MembershipEvent): void {
    if (event.kind === 'userEvent' || event.pool !== 'lan') return;
    const before = this.obstacle;
    this.tellingListeners(() => this.update(event));
    const { obstacle } = this;
    if (this.hasWaited && obstacle && !before) this.collaborators.logger.warn(obstacle);
  }

  private update(event: Exclude<MembershipEvent, { readonly kind: 'userEvent' }>): void {
    if (event.kind === 'snapshot') {
      this.hasMembers = true;
      this.joinedMs.clear();
      this.agents.clear();
      this.unusable.clear();
      const names = new Set(event.members.map(({ name }) => name));
      for (const name of this.cluster.names()) if (!names.has(name)) this.cluster.delete(name);
      for (const member of event.members) this.put(member);
      this.choose();
    } else if (event.kind === 'reap' || event.kind === 'leave') {
      this.agents.delete(event.member.name);
      if (this.remove(event.member.name)) this.choose();
    } else if (this.put(event.member)) this.choose();
  }

  /** Returns whether the member is or was a server. */
  private put(member: Member): boolean {
    const { name, status, tags } = member;
    if (status === 'alive') this.agents.add(name);
    else this.agents.delete(name);
    const reason = isOfConsul(member) ? ONLY_CONSUL : serverOf(member) && memberRefusal(member);
    const server = reason === undefined ? serverOf(member) : undefined;
    const isOurs = server !== undefined && server.datacenter === this.datacenter && status !== 'left';
    if (!isOurs) {
      const wasServer = this.remove(name);
      if (reason !== undefined && status === 'alive') this.unusable.set(name, reason);
      return wasServer;
    }
    this.unusable.delete(name);
    this.cluster.put({ ...server, name, isAlive: status === 'alive', hasAccessControl: tags.acls === '1' });
    return true;
  }

  private remove(name: string): boolean {
    this.unusable.delete(name);
    return this.cluster.delete(name);
  }

  /** Lists the servers of the agent's own cluster. */
  private choose(): void {
    const { clock, found, estranged } = this.collaborators;
    const chosen = this.cluster.servers();
    const dropped = this.chosen.filter(({ name }) => !chosen.some((server) => server.name === name));
    for (const { name } of dropped) this.order.delete(name);
    this.chosen = chosen;
    for (const { name, rpcAddress, isAlive } of chosen) this.order.put(name, rpcAddress, isAlive);
    const alive = chosen.filter(({ isAlive }) => isAlive);
    this.joinedMs = new Map(alive.map(({ name }) => [name, this.joinedMs.get(name) ?? clock.monotonicMs()]));
    if (alive.length > 0 && this.state.joinedMs === undefined) found?.();
    this.state.joinedMs = alive.length > 0 ? Math.max(...this.joinedMs.values()) : undefined;
    for (const { name, rpcAddress } of dropped) if (this.cluster.names().includes(name)) estranged?.(rpcAddress);
    if (this.cluster.candidate !== undefined) this.settling ??= clock.setTimer(SETTLE_MS, () => this.settle());
  }

  private settle(): void {
    const { candidate: cluster } = this.cluster;
    this.settling = undefined;
    if (cluster === undefined) return;
    this.cluster.settle(cluster);
    this.tellingListeners(() => this.choose());
    this.collaborators.logger.info('this agent belongs to a cluster', { cluster });
    this.save();
  }

  private save(): void {
    const { logger, saveClusters } = this.collaborators;
    try {
      saveClusters?.(this.cluster.ids);
    } catch (error) {
      logger.warn('the cluster ID was not saved', { reason: messageOf(error) });
    }
  }

  private tellingListeners(change: () => void): void {
    const before = this.hasAccessControl;
    change();
    if (before !== this.hasAccessControl) for (const tell of this.listeners) tell();
  }
}
