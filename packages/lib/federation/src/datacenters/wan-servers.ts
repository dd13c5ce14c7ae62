import type { Clock, Logger, Random, Startable } from '@tribune/platform';
import { isFollower, isOfConsul, type Member } from '@tribune/model';
import { followMembership, ServerRotation, type MembershipApi, type MembershipEvent } from '@tribune/protocol';

/** The servers of all datacenters, as the WAN pool knows them. Those of Consul stand apart: they speak another protocol. */
export class WanServers implements Startable {
  private readonly own = new DatacenterServers();
  private readonly ofConsul = new DatacenterServers();
  private readonly reported = new Set<string>();
  private stopping = new AbortController();

  constructor(
    private readonly collaborators: {
      readonly membership: MembershipApi;
      readonly clock: Clock;
      readonly random: Random;
      readonly logger: Logger;
    },
  ) {}

  get datacenters(): readonly string[] {
    return [...new Set([...this.own.names, ...this.ofConsul.names])];
  }

  /** Whether a datacenter is run by Consul. One that changes from Consul to Tribune has servers of both for a moment. */
  isOfConsul(datacenter: string): boolean {
    return !this.own.of(datacenter) && this.ofConsul.of(datacenter) !== undefined;
  }

  /** `host:port` of their RPC listeners, in the order in which they are tried. Empty for an unknown datacenter. */
  addresses(datacenter: string): readonly string[] {
    return this.of(datacenter)?.addresses ?? [];
  }

  /** The same, followed by those that gossip does not reach. */
  all(datacenter: string): readonly string[] {
    return this.of(datacenter)?.all ?? [];
  }

  async start(): Promise<void> {
    this.stopping = new AbortController();
    void followMembership(this.collaborators, this.stopping.signal, (event) => this.take(event));
  }

  async stop(): Promise<void> {
    this.stopping.abort();
  }

  private of(datacenter: string): ServerRotation | undefined {
    return this.own.of(datacenter) ?? this.ofConsul.of(datacenter);
  }

  private take(event: MembershipEvent): void {
    if (event.kind === 'userEvent' || event.pool !== 'wan') return;
    if (event.kind === 'snapshot') {
      this.own.clear();
      this.ofConsul.clear();
      for (const member of event.members) this.put(member);
    } else if (event.kind === 'reap' || event.kind === 'leave') this.delete(event.member);
    else this.put(event.member);
  }

  private put(member: Member): void {
    const { dc = '', role, port } = member.tags;
    if (role !== 'consul' || !port || member.status === 'left') return this.delete(member);
    const { random, logger } = this.collaborators;
    // A follower passes Consul's calls on to its leader, and has no leader for ours.
    const [now, before] =
      isOfConsul(member) || isFollower(member) ? [this.ofConsul, this.own] : [this.own, this.ofConsul];
    before.delete(member);
    now.put(member, random);
    if (now === this.own || this.reported.has(dc)) return;
    this.reported.add(dc);
    logger.info('a datacenter is run by Consul', { datacenter: dc });
  }

  private delete(member: Member): void {
    this.own.delete(member);
    this.ofConsul.delete(member);
  }
}

class DatacenterServers {
  private readonly byDatacenter = new Map<string, ServerRotation>();

  get names(): readonly string[] {
    return [...this.byDatacenter.keys()];
  }

  of(datacenter: string): ServerRotation | undefined {
    return this.byDatacenter.get(datacenter);
  }

  put({ name, address, status, tags: { dc = '', port } }: Member, random: Random): void {
    const servers = this.byDatacenter.get(dc) ?? new ServerRotation(random);
    this.byDatacenter.set(dc, servers);
    // Not the tag `rpc_addr`, which is for the LAN.
    const host = address.includes(':') ? `[${address}]` : address;
    servers.put(name, `${host}:${port}`, status === 'alive');
  }

  delete({ name, tags: { dc = '' } }: Member): void {
    const servers = this.byDatacenter.get(dc);
    servers?.delete(name);
    if (servers?.addresses.length === 0) this.byDatacenter.delete(dc);
  }

  clear(): void {
    this.byDatacenter.clear();
  }
}
