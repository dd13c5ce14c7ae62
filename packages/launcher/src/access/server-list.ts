import { messageOf, sleep, type Clock, type Logger, type Random } from '@tribune/platform';
import { isOfConsul, serverOf, type Member } from '@tribune/model';
import { ServerRotation, type MembershipApi, type MembershipEvent } from '@tribune/protocol';

/** Pause before the membership is watched again after it went away. */
const RETRY_MS = 500;
/** Joining takes less. */
const UNKNOWN_MS = 3_000;
const POLL_MS = 10;
const NONE_KNOWN =
  'no server is known: give this agent the address of one (retry_join), or make it the first server (server = true, bootstrap_expect = 1)';
const ONLY_CONSUL =
  'the servers of this datacenter run Consul, which a Tribune client agent cannot use: migrate the servers first, or run Consul here';

/** The server RPC addresses of this datacenter, as gossip knows them; a client agent dials them in this order. */
export class ServerList {
  /** The agent has run for longer than joining takes. */
  hasWaited = false;
  private hasMembers = false;
  private readonly order: ServerRotation;
  /** Names of the servers that say so. */
  private readonly controlled = new Set<string>();
  /** When each live server has joined, on the monotonic clock. */
  private readonly joinedMs = new Map<string, number>();
  private readonly agents = new Set<string>();
  private readonly consulServers = new Set<string>();
  private readonly listeners = new Set<() => void>();
  private readonly stopping = new AbortController();

  constructor(
    private readonly datacenter: string,
    private readonly collaborators: {
      readonly membership: MembershipApi;
      readonly clock: Clock;
      readonly random: Random;
      readonly logger: Logger;
    },
  ) {
    this.order = new ServerRotation(collaborators.random);
  }

  /** Empty while none is known. */
  addresses(): readonly string[] {
    return this.order.addresses;
  }

  /** How long ago a live server has last joined, or undefined if none is alive. */
  get joinedMsAgo(): number | undefined {
    if (this.joinedMs.size === 0) return undefined;
    return this.collaborators.clock.monotonicMs() - Math.max(...this.joinedMs.values());
  }

  /** The number of live agents in the datacenter, servers included. */
  get agentCount(): number {
    return this.agents.size;
  }

  /** The servers check tokens (`acl.enabled`), whatever this agent's configuration says. */
  get hasAccessControl(): boolean {
    return this.controlled.size > 0;
  }

  /** Calls the listener when {@link hasAccessControl} has changed. */
  followAccessControl(listener: () => void): void {
    this.listeners.add(listener);
  }

  start(): void {
    void this.follow();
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
  }

  /** Every request fails then, with Consul's short error: the log says what to do. */
  private async warnIfAlone(): Promise<void> {
    const { clock, logger } = this.collaborators;
    const { signal } = this.stopping;
    await sleep(clock, UNKNOWN_MS, signal);
    if (!signal.aborted && this.addresses().length === 0)
      logger.warn(this.consulServers.size > 0 ? ONLY_CONSUL : NONE_KNOWN);
    this.hasWaited = true;
  }

  private async follow(): Promise<void> {
    const { membership, clock, logger } = this.collaborators;
    const { signal } = this.stopping;
    while (!signal.aborted) {
      try {
        for await (const event of membership.watch(signal)) this.take(event);
      } catch (error) {
        logger.debug('membership watch interrupted', { reason: messageOf(error) });
      }
      await sleep(clock, RETRY_MS, signal);
    }
  }

  private get hasOnlyConsul(): boolean {
    return this.consulServers.size > 0 && this.addresses().length === 0;
  }

  private take(event: MembershipEvent): void {
    if (event.kind === 'userEvent' || event.pool !== 'lan') return;
    const before = this.hasAccessControl;
    const wasConsul = this.hasOnlyConsul;
    this.update(event);
    if (this.hasWaited && this.hasOnlyConsul && !wasConsul) this.collaborators.logger.warn(ONLY_CONSUL);
    if (before !== this.hasAccessControl) for (const tell of this.listeners) tell();
  }

  private update(event: Exclude<MembershipEvent, { readonly kind: 'userEvent' }>): void {
    if (event.kind === 'snapshot') {
      this.hasMembers = true;
      this.order.clear();
      this.joinedMs.clear();
      this.controlled.clear();
      this.agents.clear();
      this.consulServers.clear();
      for (const member of event.members) this.put(member);
    } else if (event.kind === 'reap' || event.kind === 'leave') {
      this.agents.delete(event.member.name);
      this.remove(event.member.name);
    } else this.put(event.member);
  }

  private put(member: Member): void {
    if (member.status === 'alive') this.agents.add(member.name);
    else this.agents.delete(member.name);
    const server = isOfConsul(member) ? undefined : serverOf(member);
    const isOurs = server !== undefined && server.datacenter === this.datacenter && member.status !== 'left';
    if (!isOurs) {
      this.remove(member.name);
      if (isOfConsul(member) && member.status === 'alive') this.consulServers.add(member.name);
      return;
    }
    this.consulServers.delete(member.name);
    this.order.put(member.name, server.rpcAddress, member.status === 'alive');
    if (member.status !== 'alive') this.joinedMs.delete(member.name);
    else if (!this.joinedMs.has(member.name)) this.joinedMs.set(member.name, this.collaborators.clock.monotonicMs());
    if (member.tags.acls === '1') this.controlled.add(member.name);
    else this.controlled.delete(member.name);
  }

  private remove(name: string): void {
    this.order.delete(name);
    this.joinedMs.delete(name);
    this.controlled.delete(name);
    this.consulServers.delete(name);
  }
}
