import { fairnessOf } from '@tribune/client-limits';
import { join } from 'node:path';
import { sleep, isLoopback, splitHostPort } from '@tribune/platform';
import { encodeCommand, HASH_FORMAT, type StateHashes } from '@tribune/state-store';
import type { MembershipChange } from '../core/membership';
import type { ExpireLeases } from '../leader-duties/expire-leases';
import type { ExpireSessions } from '../leader-duties/expire-sessions';
import type { ServerHealthRecord } from '../leader-duties/server-health';
import type { NodeEvent } from '../node/outcomes';
import { RaftNode } from '../node/raft-node';
import { BallastFile } from '../storage/ballast';
import { FileSnapshotStore } from '../storage/file-snapshot-store';
import { headFileIn } from '../storage/head-file';
import { LevelLogStore } from '../storage/level-log-store';
import { AuditCollector } from '../leader-duties/audit-state';
import { AclModeGate } from './acl-mode/acl-mode-gate';
import { hasAclsIn } from './acl-mode/acls-in-log';
import { aclModeIn, askingForMode } from './acl-mode/server-modes';
import { Admission } from './admission/admission';
import { FairShare } from './admission/fair-share';
import { MemoryGuard } from './admission/memory-guard';
import { TenantAdmission } from './admission/tenancy/tenant-admission';
import { ClusterLevel } from './cluster-level';
import { LeaderGate } from './leader-gate';
import { ExpectBootstrap } from './bootstrap';
import { ForeignServers } from './identity/foreign-servers';
import { MessageGate } from './identity/message-gate';
import { reportOf } from './server-report';
import { serverDuties, type ServerDuties } from './server-duties';
import type { ServerParts, RaftServerCollaborators } from './options';
import { KeyRulesCheck } from './key-rules/key-rules';
import { LeaderRouter } from './leader-router';
import { logLeadership } from './leadership-log';
import { Proposer } from './proposer';
import { Stamps } from './stamps';
import { refuseQuarantined } from './quarantine';
import { patienceFor } from './patience';
import { ReadFence } from './read-fence';
import { continuePredecessor } from './predecessor';
import { recoverQuorum } from './recover-quorum';

/** How long a stopping leader tries to transfer leadership. */
const TRANSFER_MS = 1_500;
const TRANSFER_RETRY_MS = 20;
const LAG_MS_MAX = 1_000;

/** Connects the parts of a server that need its address. */
export class ServerCore {
  readonly node: RaftNode;
  readonly router: LeaderRouter;
  readonly gate: LeaderGate;
  readonly proposer: Proposer;
  readonly memory: MemoryGuard;
  readonly fence: ReadFence;
  readonly foreign: ForeignServers;
  readonly aclMode: AclModeGate;
  private readonly duties: ServerDuties;
  private readonly keyRules: KeyRulesCheck;
  private readonly bootstrap: ExpectBootstrap;
  /** This server is the leader and the only member. */
  private isAlone = false;
  private isStopping = false;
  private wasCurrent = false;

  constructor(private readonly parts: ServerParts) {
    const { options, collaborators, members, metrics, replicated } = parts;
    const { clock, random, logger } = collaborators;
    this.foreign = new ForeignServers({
      identity: parts.identity,
      members,
      status: () => this.node.status(),
      ask: (address) => reportOf(address, collaborators),
      clock,
      logger: logger.child('raft'),
    });
    const stores = storesOf(parts);
    const logHasAcls = async (): Promise<boolean> => {
      const { appliedIndex, lastIndex } = this.node.status();
      return !this.node.hasFormerState && hasAclsIn(stores.logStore, appliedIndex + 1, lastIndex);
    };
    this.aclMode = new AclModeGate(
      { id: options.id, mode: aclModeIn(options) },
      {
        ...{ view: replicated.machine.view, members, ask: askingForMode(collaborators), logHasAcls },
        stop: (reason) => collaborators.onFatal?.(reason),
      },
    );
    const node = (this.node = raftNode(
      parts,
      stores,
      new MessageGate(parts.identity, this.foreign, (id) => members.isRefused(id), this.aclMode),
    ));
    this.keyRules = new KeyRulesCheck(replicated.machine.view, parts.access);
    const addressOf = (id: string): string | undefined => members.serverById(id)?.rpcAddress;
    const agentCount = (): number => replicated.machine.view.tables.nodes.size;
    const electionFactor = (): number =>
      (options.raftMultiplier ?? 1) * patienceFor(replicated.machine.view.tables, options.valueBytesMax);
    const { security } = collaborators;
    const router = (this.router = new LeaderRouter(
      { source: node, addressOf, agentCount, electionFactor, security, clock, random, logger: logger.child('forward') },
      options.rpcHoldMs,
    ));
    this.gate = new LeaderGate(node);
    const peers = (): readonly string[] => (node.isStarted ? node.status().peers.map(({ id }) => id) : []);
    const level = new ClusterLevel(replicated.machine, members, peers);
    this.memory = new MemoryGuard(replicated.machine, () =>
      members.servers().flatMap(({ status, memory }) => (status !== 'left' && memory ? [memory] : [])),
    );
    this.proposer = new Proposer(this.admissionAt(level), router, clock, metrics);
    this.fence = new ReadFence(node, replicated.machine, router, clock, metrics);
    const control = {
      status: () => node.status(),
      changeMembership: (changes: readonly MembershipChange[]) => node.changeMembership(changes),
      transferLeadership: (to: string) => router.duringTransfer(() => node.transferLeadership(to)),
    };
    this.duties = serverDuties(parts, control, this.proposer, level, this.keyRules.approvals, this.aclMode);
    this.bootstrap = expectBootstrap(parts, node);
    replicated.audit.onHashed = (hashes, elapsedMs) => void this.collectHashes(hashes, elapsedMs);
  }

  get sessions(): ExpireSessions {
    return this.duties.sessions;
  }

  get leases(): ExpireLeases {
    return this.duties.leases;
  }

  /** The health of all servers, known to the leader. */
  get health(): ServerHealthRecord {
    return this.duties.health;
  }

  /** This server has no vote, and is not waiting for one. */
  get isStandby(): boolean {
    const { id, peers } = this.node.status();
    const own = this.parts.members.serverById(id);
    const isVoter = peers.some((peer) => peer.id === id && peer.suffrage === 'voter');
    return !isVoter && own !== undefined && this.duties.votes.mayStandBy(own);
  }

  /** Whether the tables have been current at any time since the start. Until then they are those with which the server stopped. */
  get hasCaughtUp(): boolean {
    const { view } = this.parts.replicated.machine;
    return (this.wasCurrent ||= this.node.isEstablished || view.revision >= this.fence.firstRevision);
  }

  /** Whether this server has a leader that commits, and has applied all that it knows to be committed. */
  get followsLeader(): boolean {
    if (!this.node.isStarted || !this.hasCaughtUp) return false;
    const { stalledMs, lagMs } = this.node.status();
    return stalledMs === 0 && lagMs < LAG_MS_MAX;
  }

  /** A snapshot or backup replaced the state. */
  stateReplaced(): void {
    this.duties.all.restart();
  }

  /** Stores new entries of the configuration, if this server leads. */
  seed(): void {
    const { all, seeds } = this.duties;
    if (all.isRunning) seeds.begin();
  }

  async start(): Promise<void> {
    const { node, parts } = this;
    const { options, collaborators, dataDir, address } = parts;
    node.on((event) => this.observe(event));
    await refuseQuarantined(dataDir);
    // The stores are opened and closed again before the node opens the same folders.
    const { logger, predecessor } = collaborators;
    await continuePredecessor(predecessor, { id: options.id, ...storesOf(parts), logger });
    await recoverQuorum({ id: options.id, dataDir, ...storesOf(parts), logger });
    await parts.identity.load();
    await node.start();
    this.foreign.start();
    await this.checkAclMode();
    const { hasConfiguration, term } = node.status();
    // With a term but no configuration it was part of a cluster before, and waits for its leader.
    if (hasConfiguration || term > 0) return;
    await parts.identity.forget();
    // `bootstrap_expect = 1` is the same as bootstrap mode.
    if (options.bootstrap || options.bootstrapExpect === 1) await node.bootstrap([{ id: options.id, address }]);
    else if (options.bootstrapExpect > 0) this.bootstrap.start();
  }

  /** Accepts no new work and transfers leadership if it leads. */
  async retire(): Promise<void> {
    const { node, router } = this;
    const { clock } = this.parts.collaborators;
    this.isStopping = true;
    this.bootstrap.stop();
    this.gate.close();
    this.duties.all.end();
    // Avoids an election timeout for the others. If it fails, they hold an election.
    const untilMs = clock.monotonicMs() + TRANSFER_MS;
    while (router.isLeader && !this.isAlone && clock.monotonicMs() < untilMs) {
      const outcome = await router.duringTransfer(() => node.transferLeadership());
      // Also after a fatal error, which does not report the loss of leadership.
      if (outcome.kind === 'notLeader') return;
      if (outcome.kind === 'refused') await sleep(clock, TRANSFER_RETRY_MS);
    }
  }

  async stop(): Promise<void> {
    this.foreign.stop();
    this.router.stop();
    await this.keyRules.stop();
    await this.node.stop();
    await this.parts.identity.saved();
  }

  private async checkAclMode(): Promise<void> {
    try {
      await this.aclMode.checkFormerState(this.node.status().peers.filter(({ suffrage }) => suffrage === 'voter'));
    } catch (error) {
      await this.retire();
      await this.stop();
      throw error;
    }
  }

  private admissionAt(level: ClusterLevel): Admission {
    const { options, collaborators, replicated, access, limits, metrics } = this.parts;
    const fairness = fairnessOf(collaborators);
    fairness.verifyTokensWith(access.tokens);
    return new Admission({
      shares: new FairShare(fairness, this.node),
      node: this.node,
      view: replicated.machine.view,
      revisionOf: (logIndex) => replicated.machine.revisionOf(logIndex),
      limits,
      access,
      level,
      leader: this.gate,
      keyRules: this.keyRules,
      tenants: new TenantAdmission({
        view: replicated.machine.view,
        isSecondary: (options.primaryDatacenter ?? options.datacenter) !== options.datacenter,
        refusalByRate: (tenant) => limits.refusalOfWriteIn(tenant),
        exceeded: () => metrics.quotaRefusals.inc(),
      }),
      stamps: new Stamps(options.nodeName, {
        clock: collaborators.clock,
        grantOf: (token) => access.grantOf(token),
        appliedMs: () => replicated.stampedMs,
      }),
      memory: this.memory,
      isOnOneMachine: isLoopback(splitHostPort(options.advertiseAddress)?.host ?? options.advertiseAddress),
      externalNodeMeta: options.externalNodeMeta,
      isHandingOver: () => this.isStopping || this.router.isTransferring,
    });
  }

  /** All servers hash their tables at the same index; the leader compares the results. */
  private async collectHashes(hashes: StateHashes, elapsedMs: number): Promise<void> {
    const { node, router, proposer, parts } = this;
    const { options, collaborators } = parts;
    const others = node.status().peers.filter(({ id }) => id !== options.id);
    const isCurrent = (): boolean => router.isLeader && !this.isStopping;
    if (!isCurrent() || others.length === 0) return;
    const collector = new AuditCollector(collaborators.clock, collaborators.security, elapsedMs, (report) => {
      // If a report is lost, the next round follows.
      proposer.proposeOwn(encodeCommand({ type: 'audit', report })).catch(() => undefined);
    });
    await collector.collect({ ...hashes, server: options.id, format: HASH_FORMAT }, others, isCurrent);
  }

  private observe(event: NodeEvent): void {
    if (this.isStopping) return;
    const { all: duties } = this.duties;
    const { role, peers } = this.node.status();
    this.isAlone = role === 'leader' && peers.length === 1;
    logLeadership(event, (id) => this.parts.members.serverById(id)?.name, this.parts.collaborators.logger);
    if (event.kind === 'configurationChanged') this.foreign.review();
    if (event.kind === 'leadershipEstablished') this.wasCurrent = true;
    if (event.kind === 'leadershipEstablished') duties.begin();
    if (event.kind === 'leadershipLost' || event.kind === 'failed') duties.end();
    if (event.kind === 'failed') this.parts.collaborators.onFatal?.(event.error);
  }
}

interface StoreParts {
  readonly options: Pick<ServerParts['options'], 'id' | 'identityDir'>;
  readonly dataDir: string;
  readonly collaborators: Pick<RaftServerCollaborators, 'logger'>;
}

export function storesOf({ options, dataDir, collaborators: { logger } }: StoreParts) {
  return {
    logStore: new LevelLogStore({
      directory: join(dataDir, 'log'),
      serverId: options.id,
      headFile: headFileIn(options.identityDir ?? dataDir),
    }),
    snapshotStore: new FileSnapshotStore(join(dataDir, 'snapshots'), logger.child('snapshot')),
  };
}

/** Enough for LevelDB's buffers, a manifest and the head. */
const BALLAST_BYTES = 16 * 1024 * 1024;

function raftNode(parts: ServerParts, stores: ReturnType<typeof storesOf>, gate: MessageGate): RaftNode {
  const { options, collaborators, replicated, transport, address } = parts;
  const { clock, random, logger, metrics } = collaborators;
  // No ballast file without a limit for free space.
  const keepsReserve = options.raft?.freeBytesMin !== 0;
  return new RaftNode(
    { ...options.raft, id: options.id, address, multiplier: options.raftMultiplier ?? 1 },
    {
      ...stores,
      ballast: keepsReserve ? new BallastFile(join(parts.dataDir, 'ballast'), BALLAST_BYTES) : undefined,
      transport,
      gate,
      stateMachine: replicated,
      patience: () => patienceFor(replicated.machine.view.tables, options.valueBytesMax),
      clock,
      random,
      logger,
      metrics,
    },
  );
}

function expectBootstrap({ options, collaborators, members }: ServerParts, target: RaftNode): ExpectBootstrap {
  const { clock, logger } = collaborators;
  return new ExpectBootstrap(
    { id: options.id, expect: options.bootstrapExpect },
    {
      target,
      members,
      stateOf: (peer) => reportOf(peer, collaborators),
      clock,
      logger: logger.child('bootstrap'),
    },
  );
}
