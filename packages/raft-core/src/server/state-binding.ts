import { toWrite } from '@tribune/acl';
import type { Charge } from '@tribune/client-limits';
import type { FastCounter } from '@tribune/platform';
import { leasedNodeOf } from '@tribune/model';
import { rateLimited, renewAndRead, RETRY_ELSEWHERE } from '@tribune/protocol';
import type { LeaseKey, LeaseRenewal } from '@tribune/model';
import type {
  FenceResult,
  LeaderStatus,
  OperatorResult,
  Origin,
  PeerRemoval,
  ProposeResult,
  RaftConfigurationInfo,
  RaftServerInfo,
  RenewalRequest,
  SessionRenewal,
  StateApi,
  TermConfirmation,
  TermInfo,
} from '@tribune/protocol';
import { type StoredName, type Tenant } from '@tribune/tenancy';
import type { ServerId } from '../core/message';
import type { MembershipChange } from '../core/membership';
import { STALL_MS } from '../node/core-config';
import type { MembershipOutcome, NodeStatus, TransferOutcome, WriteLatency } from '../node/outcomes';
import { mergedTerms, type TermRecord } from '../node/term-log';
import { Write } from './admission/write';
import { DeferredFences } from './feed/deferred-fences';
import { feedCharge } from './feed/feed-charge';
import type { FeedHub } from './feed/feed-hub';
import type { LeaderRouter } from './leader-router';
import { removePeer } from './peer-removal';
import type { Proposer } from './proposer';
import { renewAtLeader } from './session-renewals';
import { serverStats } from './stats';
import { confirmTerm, type ConfirmationParts } from './term-confirmations';

/** What operator requests need from consensus. */
export interface OperatorTarget {
  status(): NodeStatus;
  terms(): readonly TermRecord[];
  latency(): WriteLatency;
  changeMembership(changes: readonly MembershipChange[]): Promise<MembershipOutcome>;
  transferLeadership(target?: ServerId): Promise<TransferOutcome>;
}

export interface StateBindingParts extends ConfirmationParts {
  /** Of other agents. */
  readonly requests: FastCounter;
  readonly node: OperatorTarget;
  readonly router: LeaderRouter;
  readonly proposer: Proposer;
  readonly feed: FeedHub;
  readonly isMemoryFull: () => boolean;
  readonly withholdsState: () => boolean;
  readonly refuseIfWithheld: () => void;
  readonly charge: Charge;
  /** Undefined: no quorum confirms that this server leads. */
  readonly renewLeases: (leases: readonly LeaseKey[]) => Promise<readonly LeaseRenewal[] | undefined>;
  /** Node name of a server, '' when gossip does not know it. */
  readonly nameOf: (id: string) => string;
  readonly addressOf: (id: string) => string | undefined;
  /** Of a server of Consul that this one waits for. */
  readonly awaitedAddress: () => string | undefined;
  /** The time since this server has heard the leader of Consul, if it has followed one. */
  readonly followedContactMs: () => number;
  readonly foreignServers: () => RaftConfigurationInfo['foreignServers'];
  /** Health of a server; known to the leader only. */
  readonly healthOf: (id: string) => RaftServerInfo['health'];
  readonly revisionOf: (logIndex: number) => number;
  /** How many are known. */
  readonly datacenters: () => Promise<number>;
}

/** Time for a transfer of leadership: two elections. */
const TRANSFER_TIMEOUT_MS = 2_000;
const STATUS_AGE_MAX_MS = 2;
const NO_LEADER_REASON = 'No cluster leader';

/** The in-process {@link StateApi}: forwards to the leader. */
export class StateBinding implements StateApi {
  private known: { readonly atMs: number; readonly status: LeaderStatus } | undefined;
  private readonly deferred: DeferredFences;

  constructor(protected readonly parts: StateBindingParts) {
    // A rate limit counts the fences of each agent, so agents must ask for ordinary ones while it is set.
    const readFence = () => (parts.limits.hasReadRate ? ({ kind: 'noLeader' } as const) : parts.fence.get());
    this.deferred = new DeferredFences(readFence, parts.clock);
  }

  propose(command: Uint8Array, token: string, origin: Origin): Promise<ProposeResult> {
    return this.parts.proposer.propose(new Write(command, { token, origin }, 'process'));
  }

  readFence(): FenceResult | Promise<FenceResult> {
    if (this.parts.limits.refusesRead()) return Promise.reject(rateLimited(RETRY_ELSEWHERE));
    return this.parts.fence.get();
  }

  feed(signal: AbortSignal, token = '', address?: string): ReturnType<StateApi['feed']> {
    const { feed, access, limits, refuseIfWithheld } = this.parts;
    refuseIfWithheld();
    return feed.open(
      signal,
      access.visibilityOf(token),
      access.tokenSource((topic, grant) => limits.countsReads(topic, grant)),
      this.deferred.forStream(),
      feedCharge(this.parts.charge, token, address),
    );
  }

  /** Needed for every stale read, so it is cached for a short time. */
  status(): LeaderStatus {
    const nowMs = this.parts.clock.monotonicMs();
    if (!this.known || nowMs - this.known.atMs > STATUS_AGE_MAX_MS)
      this.known = { atMs: nowMs, status: this.statusNow() };
    return this.known.status;
  }

  followLeader(changed: (address: string) => void): () => void {
    let reported: string | undefined;
    const report = (): void => {
      const { leaderAddress } = this.statusNow();
      if (leaderAddress !== reported) changed((reported = leaderAddress));
    };
    report();
    return this.parts.router.follow(report);
  }

  private statusNow(): LeaderStatus {
    const { role, leaderId, leaderAddress, term, commitIndex, appliedIndex, lastContactMs, lagMs, stalledMs, peers } =
      this.parts.node.status();
    const known = leaderId === undefined ? undefined : (this.parts.addressOf(leaderId) ?? leaderAddress);
    return {
      leaderAddress: known ?? '',
      awaitedAddress: this.parts.awaitedAddress(),
      leaderId: leaderId ?? '',
      isLeader: role === 'leader',
      term,
      commitIndex,
      // Other servers compare it with the revisions in their journals.
      appliedIndex: this.parts.revisionOf(appliedIndex),
      lastContactMs: Math.min(Math.max(lastContactMs, lagMs), this.parts.followedContactMs()),
      isStalled: Math.min(stalledMs, this.parts.followedContactMs()) >= STALL_MS || undefined,
      peers: peers.filter(({ suffrage }) => suffrage === 'voter').map(({ address }) => address),
    };
  }

  /** From the leader; from this server if no leader answers. */
  async raftConfiguration(): Promise<RaftConfigurationInfo> {
    const known = await this.parts.router.route(
      () => this.configurationHere(),
      (leader) => leader.raftConfiguration().catch(() => undefined),
      { repeatable: true },
    );
    return known ?? this.configurationHere();
  }

  protected configurationHere(): RaftConfigurationInfo {
    const { id: serverId, peers, leaderId, configurationIndex, role } = this.parts.node.status();
    const servers = peers.map(({ id, address, suffrage }) => ({
      id,
      node: this.parts.nameOf(id),
      address,
      leader: id === leaderId,
      voter: suffrage === 'voter',
      protocolVersion: '3',
      health: role === 'leader' ? this.parts.healthOf(id) : undefined,
    }));
    return {
      servers,
      index: configurationIndex,
      cluster: this.parts.cluster(),
      foreignServers: this.parts.foreignServers(),
      serverId,
    };
  }

  /** This server may have started later than the leader, or earlier. */
  async terms(): Promise<readonly TermInfo[]> {
    const here = this.termsHere();
    const known = await this.parts.router.route(
      async () => here,
      (leader) => leader.terms().catch(() => undefined),
      { repeatable: true },
    );
    return mergedTerms(here, known ?? []);
  }

  protected termsHere(): readonly TermInfo[] {
    return this.parts.node.terms().map((one) => ({ ...one, leader: this.parts.nameOf(one.leaderId) }));
  }

  removePeer(peer: PeerRemoval, token = ''): Promise<OperatorResult> {
    return this.atLeader(
      () => this.removeHere(peer, token),
      (leader) => leader.removePeer(peer, token),
    );
  }

  transferLeadership(id?: string, token = ''): Promise<OperatorResult> {
    return this.atLeader(
      () => this.transferHere(id, token),
      (leader) => leader.transferLeadership(id, token),
    );
  }

  async renewSession(id: string, token = ''): Promise<SessionRenewal['outcome']> {
    return (await this.renewAndRead(id, token)).outcome;
  }

  async renewAndRead(id: string, token = '', tenant?: Tenant): Promise<SessionRenewal> {
    const result = await this.parts.router.route(
      () => renewAtLeader(id, token, tenant, this.parts),
      async (leader) => {
        const renewal = await renewAndRead(leader, id, token, tenant);
        return renewal.outcome === 'noLeader' ? undefined : renewal;
      },
      { repeatable: true },
    );
    return result ?? { outcome: 'noLeader' };
  }

  async renewLeases(leases: readonly LeaseKey[], token = ''): Promise<readonly LeaseRenewal[] | 'noLeader'> {
    const results = await this.parts.router.route(
      () => this.renewLeasesHere(leases, token),
      async (leader) => {
        const renewals = await leader.renewLeases(leases, token);
        return renewals === 'noLeader' ? undefined : renewals;
      },
      { repeatable: true },
    );
    return results ?? 'noLeader';
  }

  protected async renewLeasesHere(
    leases: readonly LeaseKey[],
    token: string,
  ): Promise<readonly LeaseRenewal[] | undefined> {
    const { gate, view, access, renewLeases } = this.parts;
    if (!(await gate.pass())) return undefined;
    const isDenied = cached((service: StoredName) => access.denialOf(token, toWrite.service(service)) !== undefined);
    const denied = leases.map(({ instance }) => {
      const row = view.tables.services.get(leasedNodeOf(instance), instance);
      return row !== undefined && isDenied(row.service);
    });
    const results = await renewLeases(leases.filter((_, at) => !denied[at]));
    const each = results?.values();
    return each && denied.map((one) => (one ? 'denied' : each.next().value!));
  }

  async stats(): Promise<Readonly<Record<string, Readonly<Record<string, string>>>>> {
    const { node, access, withholdsState, isMemoryFull, datacenters } = this.parts;
    const facts = { aclMode: access.mode, datacenters: await datacenters(), latency: node.latency() };
    return serverStats(node.status(), { ...facts, withholdsState: withholdsState(), isMemoryFull: isMemoryFull() });
  }

  /** Undefined when this server does not lead. */
  protected async removeHere(peer: PeerRemoval, token: string): Promise<OperatorResult | undefined> {
    const { gate } = this.parts;
    if (!(await gate.pass())) return undefined;
    const denial = this.operatorDenial(token);
    if (denial) return (await gate.confirm()) ? denial : undefined;
    return removePeer(peer, this.parts);
  }

  protected async transferHere(id: string | undefined, token: string): Promise<OperatorResult | undefined> {
    const { node, router, gate } = this.parts;
    if (!(await gate.pass())) return undefined;
    const denial = this.operatorDenial(token);
    if (denial) return (await gate.confirm()) ? denial : undefined;
    const outcome = await router.duringTransfer(() => node.transferLeadership(id));
    if (outcome.kind === 'transferred') return { ok: true };
    if (outcome.kind === 'notLeader') return undefined;
    // The old leader steps down before it learns who was elected.
    const leaderId = router.isLeader ? undefined : await router.nextLeader(TRANSFER_TIMEOUT_MS);
    const arrived = leaderId !== undefined && (id === undefined || leaderId === id);
    return arrived ? { ok: true } : { ok: false, reason: outcome.reason };
  }

  private operatorDenial(token: string): OperatorResult | undefined {
    const reason = this.parts.access.denialOf(token, toWrite.operator());
    return reason === undefined ? undefined : { ok: false, reason, denied: true };
  }

  private async atLeader(
    local: () => Promise<OperatorResult | undefined>,
    remote: (leader: StateApi) => Promise<OperatorResult>,
  ): Promise<OperatorResult> {
    const result = await this.parts.router.route(local, remote, { repeatable: false });
    return result ?? { ok: false, reason: NO_LEADER_REASON };
  }
}

/** For other processes: validates their commands. */
export class RemoteStateBinding extends StateBinding {
  override propose(command: Uint8Array, token: string, origin: Origin): Promise<ProposeResult> {
    this.parts.requests.count++;
    return this.parts.proposer.propose(new Write(command, { token, origin }, 'client'));
  }

  override readFence(): FenceResult | Promise<FenceResult> {
    this.parts.requests.count++;
    return super.readFence();
  }

  confirmTerm(renewals: readonly RenewalRequest[]): Promise<TermConfirmation | undefined> {
    this.parts.requests.count++;
    return confirmTerm(renewals, this.parts);
  }
}

/** For processes that have a server's certificate, such as a `catalog-api` that runs apart and replicates. */
export class ComponentBinding extends StateBinding {
  override propose(command: Uint8Array, token: string, origin: Origin): Promise<ProposeResult> {
    this.parts.requests.count++;
    return this.parts.proposer.propose(new Write(command, { token, origin }, 'client', true));
  }
}

/** For servers that forward to this one as their leader: never forwards again. */
export class LeaderOnlyBinding extends StateBinding {
  override propose(command: Uint8Array, token: string, origin: Origin): Promise<ProposeResult> {
    this.parts.requests.count++;
    return this.parts.proposer.propose(new Write(command, { token, origin }, 'server'));
  }

  override readFence(): FenceResult | Promise<FenceResult> {
    this.parts.requests.count++;
    return this.parts.fence.getHere();
  }

  override async raftConfiguration(): Promise<RaftConfigurationInfo> {
    return this.configurationHere();
  }

  override async terms(): Promise<readonly TermInfo[]> {
    return this.termsHere();
  }

  override async removePeer(peer: PeerRemoval, token = ''): Promise<OperatorResult> {
    return (await this.removeHere(peer, token)) ?? { ok: false, reason: NO_LEADER_REASON };
  }

  override async transferLeadership(id?: string, token = ''): Promise<OperatorResult> {
    return (await this.transferHere(id, token)) ?? { ok: false, reason: NO_LEADER_REASON };
  }

  override async renewLeases(leases: readonly LeaseKey[], token = ''): Promise<readonly LeaseRenewal[] | 'noLeader'> {
    return (await this.renewLeasesHere(leases, token)) ?? 'noLeader';
  }

  override async renewAndRead(id: string, token = '', tenant?: Tenant): Promise<SessionRenewal> {
    return (await renewAtLeader(id, token, tenant, this.parts)) ?? { outcome: 'noLeader' };
  }
}

/** Thousands of leases belong to a few services. */
function cached<T>(ask: (name: StoredName) => T): (name: StoredName) => T {
  const known = new Map<string, T>();
  return (name) => {
    if (!known.has(name)) known.set(name, ask(name));
    return known.get(name)!;
  };
}
