import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { LocalAccessControl } from '@tribune/acl';
import { fairnessOf } from '@tribune/client-limits';
import type { Journal } from '@tribune/journal';
import type { Member } from '@tribune/model';
import type { Readiness, Startable } from '@tribune/platform';
import {
  authorityService,
  journalService,
  LEADERLESS_MS,
  StateService,
  unary,
  unavailable,
  type FenceResult,
  type GrpcServer,
  type JournalApi,
  type JournalPage,
  type Implementation,
  type StateApi,
  type StateProto,
} from '@tribune/protocol';
import { hasFirstQuota, hasTenants, holdBack, type StateMachine, type View } from '@tribune/state-store';
import type { NodeStatus } from '../node/outcomes';
import { GrpcPeerTransport } from '../transport/grpc-peer-transport';
import { hashesAnswer } from '../leader-duties/audit-state';
import type { CertificateAuthority, ServerAuthority } from '@tribune/authority';
import { storedAclMode } from './acl-mode/server-modes';
import { AwaitedServers } from './awaited-servers';
import { CatchUp } from './catch-up';
import { handleDivergence } from './divergence';
import { advertised, assertServerOptions } from './options';
import type { RaftServerCollaborators, RaftServerOptions, ReloadableOptions, ServerParts } from './options';
import type { Follower, FollowerPlan } from './following';
import { ClusterIdentity } from './identity/cluster-identity';
import { OwnTags } from './own-tags';
import { keyPolicy } from './key-policy';
import { LanMembers } from './lan-members';
import { serverMetrics, type ServerMetrics } from './metrics';
import { namespaceMetrics } from './namespace-metrics';
import { catalogMetrics } from './catalog-metrics';
import { ReplicatedState } from './replicated-state';
import { ServedPartitions } from './served-partitions';
import { peerGauges } from './peer-gauges';
import { serverGauges } from './server-gauges';
import { RequestAccess } from './request-access';
import { privateFolder } from '../storage/private-folder';
import { rpcPort } from './rpc-port';
import { serverAccess } from './server-access';
import { serverAuthority } from './server-authority';
import { ServerCore } from './server-core';
import { ServerLimits } from './server-limits';
import { serverJournal, waitUntilApplied } from './server-journal';
import type { ServerStanding } from './server-standing';
import { countDatacenters } from './stats';
import {
  ComponentBinding,
  LeaderOnlyBinding,
  RemoteStateBinding,
  StateBinding,
  type StateBindingParts,
} from './state-binding';

export interface RaftServer extends Startable, ServerStanding {
  /** In-process binding. Before `start`, it throws the status UNAVAILABLE. */
  readonly state: StateApi;
  readonly journal: JournalApi;
  readonly authority: ServerAuthority;
  /** The state machine's own tables. */
  readonly view: View;
  readonly stateMachine: StateMachine;
  /** What resolves the tokens of requests. */
  readonly access: LocalAccessControl;
  /** False from a start with data until the server has caught up with a leader. Meanwhile `access` resolves no token. */
  readonly canCheckTokens: boolean;
  /** It has the state with which it stopped, and has known no leader for longer than an election takes. */
  readonly isInOutage: boolean;
  /** ACLs have protected its state, and its own ACL mode may be weaker than that of the other servers. */
  readonly withholdsState: boolean;
  /** True only if current tables have no tenancy, and the configuration is not about to enable it. */
  readonly isTenancyOff: boolean;
  /** The port of server RPC; 0 before `start`. */
  readonly rpcPort: number;
  /** Waits until `access` knows every acknowledged change of this token. That is for certificates, which outlive it by days. */
  whenCurrent(token: string): Promise<void>;
  raftStatus(): NodeStatus;
  readiness(): Readiness;
  reload(options: ReloadableOptions): void;
  /** Adds to a listener what front ends ask for: the state, its journal and certificates. The port of server RPC has it. */
  serve(grpc: GrpcServer): void;
}

/** At shutdown, clients have this long to receive pending results and to disconnect. */
const DRAIN_TIMEOUT_MS = 1_000;

/** A server: consensus, the replicated state, and the services on the server RPC port. */
export function createRaftServer(options: RaftServerOptions, collaborators: RaftServerCollaborators): RaftServer {
  assertServerOptions(options);
  return new Server(options, collaborators);
}

class Server implements RaftServer {
  readonly state: StateApi;
  readonly journal: JournalApi;
  readonly authority: CertificateAuthority;
  readonly access: LocalAccessControl;
  private readonly requestAccess: RequestAccess;
  private readonly replicated: ReplicatedState;
  private readonly changes: Journal;
  private readonly members: LanMembers;
  private readonly tags: OwnTags;
  private identity: ClusterIdentity | undefined;
  private readonly partitions: ServedPartitions;
  private readonly metrics: ServerMetrics;
  private readonly service: StateService;
  private core: ServerCore | undefined;
  private awaited: AwaitedServers | undefined;
  private follower: Follower | undefined;
  private catchUp: CatchUp | undefined;
  private serving = false;
  private grpc: GrpcServer | undefined;
  private temporaryDir: string | undefined;
  private dataDir: string | undefined;
  private readonly limits: ServerLimits;

  constructor(
    private options: RaftServerOptions,
    private readonly collaborators: RaftServerCollaborators,
  ) {
    this.replicated = new ReplicatedState(
      collaborators.clock,
      options.feedHistory,
      () => this.core?.stateReplaced(),
      () => this.voters(),
      {
        valueBytesMax: options.valueBytesMax,
        intentionPolicy: options.intentionPolicy,
        isCurrent: () => this.canCheckTokens,
        isWhole: () => this.isWhole,
        followsLeader: () => this.follower?.isCurrent || (this.core?.followsLeader ?? false),
      },
    );
    holdBack(
      this.replicated.machine.view,
      options.nodeName,
      () => this.canCheckTokens,
      () => this.isWhole,
    );
    this.members = new LanMembers(
      options.datacenter,
      collaborators,
      (id) => this.core?.foreign.standingOf(id) ?? 'unknown',
    );
    this.tags = new OwnTags(collaborators.tags ?? collaborators.membership, collaborators.logger);
    this.partitions = new ServedPartitions({
      ...collaborators,
      view: this.view,
      isTenancyOff: () => this.isTenancyOff,
    });
    this.metrics = serverMetrics(collaborators.metrics);
    handleDivergence(this.replicated.audit, { collaborators, metrics: this.metrics, dataDir: () => this.dataDir });
    this.access = serverAccess(options, {
      collaborators,
      view: this.view,
      canCheckTokens: () => this.canCheckTokens,
      isInOutage: () => this.isInOutage,
    });
    this.requestAccess = new RequestAccess(
      this.access,
      this.view,
      collaborators.findToken,
      options.accessControl?.gatewaySecret,
    );
    this.authority = serverAuthority(options, {
      ...{ collaborators, view: this.view, access: this.requestAccess },
      state: () => this.state,
      core: () => this.core,
      whenCurrent: (token) => this.whenCurrent(token),
      isFederated: async () => (await this.countDatacenters()) > 1,
      refusalByRate: (tenant) =>
        hasFirstQuota(this.view.tables, tenant) ? undefined : this.limits.refusalOfWriteIn(tenant),
    });
    this.changes = this.replicated.journal = serverJournal({
      ...{ options, collaborators, access: this.access, view: this.view },
      dataDir: () => this.dataDir!,
      others: () => this.otherServers(),
    });
    this.journal = { read: (query, token, signal) => this.readJournal(query, token, signal) };
    this.limits = new ServerLimits(options, { ...collaborators, view: this.view, access: this.requestAccess });
    const parts = this.parts();
    this.state = new StateBinding(parts);
    this.service = this.stateService(parts);
    const gauged = { core: () => this.core, followedContactMs: parts.followedContactMs, members: this.members };
    const { replicated, authority } = this;
    serverGauges(collaborators.metrics, { ...gauged, replicated, authority, clock: collaborators.clock });
    peerGauges(collaborators.metrics, gauged);
    catalogMetrics(collaborators.metrics, this.view, this.members);
    namespaceMetrics(collaborators.metrics, this.view, () => this.options.hasNamespaceMetrics ?? true);
  }

  reload(changed: ReloadableOptions): void {
    this.options = { ...this.options, ...changed };
    this.limits.reload(this.options);
    this.core?.node.reload(this.options.raft ?? {});
    this.core?.seed();
  }

  get view(): View {
    return this.replicated.machine.view;
  }

  get stateMachine(): StateMachine {
    return this.replicated.machine;
  }

  /** A server without a log has no old tables: it may be the first of a new cluster, and must let operators join the others. */
  get canCheckTokens(): boolean {
    const { core, follower } = this;
    if (this.withholdsState) return false;
    if (follower) return follower.isCurrent || (core?.hasCaughtUp ?? false);
    return core !== undefined && (core.hasCaughtUp || (core.node.isStarted && core.node.status().lastIndex === 0));
  }

  get isInOutage(): boolean {
    const isRestarted = this.core?.node.isStarted === true && this.isWhole;
    return isRestarted && !this.hasLeader && this.raftStatus().stalledMs >= LEADERLESS_MS;
  }

  private get isWhole(): boolean {
    return this.core?.node.hasFormerState === true && !this.withholdsState;
  }

  get withholdsState(): boolean {
    return this.core?.aclMode.withholdsState ?? false;
  }

  get isTenancyOff(): boolean {
    return !this.options.enablesTenancy && this.core?.hasCaughtUp === true && !hasTenants(this.view.tables);
  }

  get rpcPort(): number {
    return this.grpc?.port ?? 0;
  }

  get hasLeader(): boolean {
    return this.follower?.isCurrent || (this.core?.node.isStarted === true && !!this.raftStatus().leaderAddress);
  }

  get clusterId(): string {
    return this.identity?.id ?? '';
  }

  liveServers(): readonly Member[] {
    return this.members.liveServersBeside(this.options.id, this.clusterId);
  }

  noteMissing(kinds: readonly string[]): void {
    this.members.noteOwnMissing(this.options.id, kinds);
  }

  async whenCurrent(token: string): Promise<void> {
    if (!this.access.isEnabled) return this.refuseIfWithheld();
    const revision = this.core && (await indexOf(this.core.fence.get()));
    if (revision === undefined) throw unavailable('No cluster leader');
    await this.view.atLeast(revision);
    await this.requestAccess.lookUp(token);
  }

  raftStatus(): NodeStatus {
    return this.started().node.status();
  }

  readiness(): Readiness {
    return this.catchUp?.readiness() ?? { ready: false, reason: this.follower?.reason() ?? 'this server is starting' };
  }

  serve(grpc: GrpcServer): void {
    const { audit } = this.replicated;
    const state: Implementation<StateProto['State']> = {
      ...this.service.implementation(),
      stateHashes: unary(({ index }) => hashesAnswer(audit.hashesAt(Number(index)))),
    };
    grpc.add('tribune.state.v1.State', state, { agents: this.service.forAgents() });
    grpc.add('tribune.journal.v1.Journal', journalService(this.journal));
    grpc.add('tribune.authority.v1.Authority', authorityService(this.authority));
  }

  async start(): Promise<void> {
    if (this.grpc) return;
    try {
      await this.open();
    } catch (error) {
      await this.stop();
      throw error;
    }
  }

  /** The port first, as peers need this server's address; then the disk; then the peers. */
  private async open(): Promise<void> {
    const { options, collaborators, replicated, members, metrics, requestAccess: access } = this;
    const transport = new GrpcPeerTransport(
      { id: options.id, security: collaborators.security },
      {
        addressBook: (id) => this.addressOf(id),
        facts: () => ({ cluster: this.identity?.id, aclMode: storedAclMode(this.view.tables)?.Mode }),
        keyPolicy: keyPolicy(collaborators, replicated.machine, members, () => this.ownAddresses(grpc.port)),
        clock: collaborators.clock,
        logger: collaborators.logger.child('transport'),
      },
    );
    const isStarting = (): boolean => !this.catchUp?.isReady && !this.follower?.isCurrent;
    const grpc: GrpcServer = rpcPort(() => this.options, { collaborators, metrics, transport, members, isStarting });
    this.serve(grpc);
    collaborators.addServices?.(grpc);
    this.grpc = grpc;
    await grpc.start();
    members.follow(({ member }) => {
      const server = members.server(member);
      if (server) transport.addressChanged(server.id);
    });
    await members.start();
    this.partitions.start();
    const dataDir = options.dataDir ?? (this.temporaryDir = await mkdtemp(join(tmpdir(), 'tribune-')));
    const address = advertised(options.advertiseAddress, grpc.port);
    this.identity = new ClusterIdentity(dataDir, {
      logger: collaborators.logger.child('raft'),
      announce: (id) => this.tags.announceCluster(id),
    });
    const parts: ServerParts = {
      identity: this.identity,
      ...{ options, collaborators, replicated, members, transport, metrics, access },
      limits: this.limits,
      congestedAtMs: () => grpc.congestedAtMs,
      inForce: () => this.options,
      ...{ dataDir, address },
    };
    const plan = await collaborators.predecessor?.follow();
    return plan ? this.follow(plan, parts) : this.begin(parts);
  }

  private async follow(plan: FollowerPlan, parts: ServerParts): Promise<void> {
    // Only servers that replace Consul's need it.
    const { Following } = require('./following') as typeof import('./following');
    const following = new Following(plan, parts, {
      begin: (prepare) => this.begin(parts, prepare),
      campaign: () => this.started().node.campaign(),
      isReady: () => this.catchUp?.isReady ?? false,
    });
    this.follower = following.follower;
    await following.start();
    this.core = following.idleCore;
    this.serving = true;
  }

  private async begin(parts: ServerParts, prepare?: () => Promise<void>): Promise<void> {
    const { collaborators, members, dataDir } = parts;
    await collaborators.predecessor?.setAside();
    await privateFolder(dataDir);
    await prepare?.();
    this.dataDir = dataDir;
    // Raft answers its peers while the journal recovers from a crash.
    void this.changes.start();
    const core = new ServerCore(parts);
    await core.start();
    // A separate gossip has its own files.
    if (this.access.isEnabled) this.tags.change('that this server has ACLs', (tags) => ({ ...tags, acls: '1' }));
    // Requests are accepted from now on: before, there is no state to answer from.
    this.core = core;
    this.serving = true;
    const { logger } = collaborators;
    this.awaited = new AwaitedServers({ members, tags: this.tags, logger, status: () => core.node.status() });
    this.awaited.start(this.follower !== undefined);
    this.catchUp = new CatchUp(core.fence, this.view, collaborators.clock, this.awaited);
    this.catchUp.start();
  }

  /** Accepts no new requests, completes pending ones, then closes the port. */
  async stop(): Promise<void> {
    const { grpc } = this;
    if (!grpc) return;
    this.grpc = undefined;
    await this.follower?.stop();
    this.serving = false;
    this.catchUp?.stop();
    this.awaited?.stop();
    // In parallel: pending requests complete while leadership is transferred.
    await Promise.all([this.core?.retire(), this.service.retire(DRAIN_TIMEOUT_MS)]);
    // It asks the node for the voters.
    this.replicated.audit.stop();
    await this.core?.stop();
    this.limits.stop();
    this.partitions.stop();
    await this.changes.stop();
    this.replicated.feed.close();
    this.service.close();
    await grpc.stop();
    await this.members.stop();
    if (this.temporaryDir) await rm(this.temporaryDir, { recursive: true, force: true });
  }

  private started(): ServerCore {
    if (this.core) return this.core;
    throw unavailable('the server has not started yet');
  }

  /** Without ACLs, anybody would otherwise get the feed, the history and certificates, for which no leader is needed. */
  private refuseIfWithheld(): void {
    if (this.withholdsState) throw unavailable('no other server has confirmed the ACL mode of this one');
  }

  private otherServers(): readonly string[] {
    const { peers } = this.started().node.status();
    return peers.flatMap(({ id, address }) => (id === this.options.id ? [] : [this.addressOf(id) ?? address]));
  }

  private async readJournal(...[query, token = '', signal]: Parameters<JournalApi['read']>): Promise<JournalPage> {
    if (!this.serving || !this.dataDir) throw unavailable('the server is starting or stopping');
    this.refuseIfWithheld();
    await this.requestAccess.lookUp(token);
    await waitUntilApplied(query.throughRevision ?? 0, this.view, this.collaborators.clock);
    return this.changes.read(query, token, signal);
  }

  private voters(): readonly string[] {
    const peers = this.core?.node.status().peers ?? [];
    return peers.filter(({ suffrage }) => suffrage === 'voter').map(({ id }) => id);
  }

  private addressOf(id: string): string | undefined {
    const { members } = this;
    // A server of Consul does not answer ours, also while it leaves.
    if (members.consulServers().some(({ tags }) => tags.id === id) || members.isOnlyOfConsul(id)) return undefined;
    const configured = this.configuredAddress(id);
    return members.serverById(id, configured)?.rpcAddress ?? configured;
  }

  /** Gossip can spell the address differently, and a separate one may be away. */
  private ownAddresses(port: number): readonly string[] {
    const own = advertised(this.options.advertiseAddress, port);
    return [own, this.members.serverById(this.options.id, own)?.rpcAddress ?? own];
  }

  private configuredAddress(id: string): string | undefined {
    return this.serving
      ? this.started()
          .node.status()
          .peers.find((peer) => peer.id === id)?.address
      : undefined;
  }

  private parts(): StateBindingParts {
    const core = (): ServerCore => this.started();
    return {
      clock: this.collaborators.clock,
      requests: this.metrics.requests,
      limits: this.limits,
      charge: fairnessOf(this.collaborators).charge,
      get node() {
        return core().node;
      },
      get router() {
        return core().router;
      },
      get gate() {
        return core().gate;
      },
      get proposer() {
        return core().proposer;
      },
      get fence() {
        return core().fence;
      },
      feed: this.replicated.feed,
      isMemoryFull: () => core().memory.staysFull,
      withholdsState: () => this.withholdsState,
      refuseIfWithheld: () => this.refuseIfWithheld(),
      access: this.requestAccess,
      view: this.view,
      renewalSeconds: this.metrics.renewalSeconds,
      claimTerm: () => core().node.claimTerm(),
      renew: (id, revision) => core().sessions.renew(id, async () => revision ?? indexOf(core().fence.getHere())),
      renewLeases: (leases) => core().leases.renew(leases, () => indexOf(core().fence.getHere())),
      nameOf: (id) => this.members.serverById(id)?.name ?? '',
      addressOf: (id) => this.addressOf(id),
      awaitedAddress: () => this.awaited?.address ?? this.follower?.leaderAddress,
      followedContactMs: () => this.follower?.contactMs ?? Infinity,
      cluster: () => this.identity?.id,
      foreignServers: () => core().foreign.list(),
      healthOf: (id) => core().health.of(id),
      revisionOf: (logIndex) => this.stateMachine.revisionOf(logIndex),
      datacenters: () => this.countDatacenters(),
    };
  }

  private async countDatacenters(): Promise<number> {
    // Without gossip, the other figures are still of use.
    const wan = await this.collaborators.membership.members('wan').catch(() => []);
    return countDatacenters(this.options.datacenter, wan);
  }

  private stateService(parts: StateBindingParts): StateService {
    const remote = new RemoteStateBinding(parts);
    const leaderOnly = new LeaderOnlyBinding(parts);
    const ofComponents = new ComponentBinding(parts);
    const requireStarted = (binding: StateApi): StateApi => {
      if (this.serving) return binding;
      throw unavailable('the server is starting or stopping');
    };
    return new StateService({
      api: () => requireStarted(remote),
      ofComponents: () => requireStarted(ofComponents),
      leaderOnly: () => requireStarted(leaderOnly),
      logger: this.collaborators.logger.child('state'),
    });
  }
}

async function indexOf(fence: FenceResult | Promise<FenceResult>): Promise<number | undefined> {
  const result = await fence;
  return result.kind === 'confirmed' ? result.revision : undefined;
}
