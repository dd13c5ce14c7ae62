import { isDeepStrictEqual } from 'node:util';
import type { AuditSink, BootstrapReset } from '@tribune/catalog-api';
import type { PieceName } from '@tribune/config';
import {
  API_TAG,
  COMPONENT_GRACE_MS,
  levelOf,
  levelTags,
  MISSING_TAG,
  missingComponents,
  OWNER_TAG,
} from '@tribune/model';
import { holdsWithin, every, type Followed, type StateFiles, type Timer } from '@tribune/platform';
import { needsNode, serverError } from '@tribune/platform/http-error';
import {
  unavailable,
  type AgentTokenName,
  type ComponentRequest,
  type ComponentStatus,
  type NodeState,
} from '@tribune/protocol';
import { REPORT_INTERVAL_MS } from '@tribune/protocol/node';
import { InlineComponent, type Component } from '../../components/component';
import type { PreparedReload } from '../../composition/composition';
import { TagSync, withOwnersTags, type Tags } from '../announced-tags';
import { routesTo, statusesOf } from '../component-status';
import { LocalNode, type LocalAgent } from '../local-node';
import type { Attachment, Reporter } from './attachment';
import { Fallbacks } from './fallbacks';
import { ISOLATED, Isolation } from './isolation';
import { OwnerAudit } from './owner-audit';

/** A replica moves to the next server when its own has been of no use for this long. */
const REPLICA_PATIENCE_MS = 5_000;
/** An isolated gateway without an owner drops its answers after this time. Other programs keep working for the grace period. */
const ISOLATION_MS = 10_000;

/** The node as a program sees it that has attached to the owner. It applies each state that the owner sends. */
export class AttachedNode extends LocalNode {
  override readonly files: StateFiles;
  private readonly state: Followed<NodeState>;
  private readonly fallbacks: Fallbacks;
  private readonly isolation: Isolation;
  private readonly tagSync: TagSync;
  private readonly routes = new Map<PieceName, readonly string[]>();
  private ownerAudit: OwnerAudit | undefined;
  private applied: NodeState | undefined;
  private applying = Promise.resolve();
  private prepared: (PreparedReload & { readonly id: string }) | undefined;
  private errors: readonly string[] = [];
  private levelMax: number;
  /** These count only the time in which this process has run. */
  private detachedMs = 0;
  private uselessMs = 0;
  private timer: Timer | undefined;

  constructor(
    agent: LocalAgent,
    private readonly attachment: Attachment,
  ) {
    super(agent);
    const { config, ports } = agent;
    this.files = attachment.files;
    this.state = attachment.state.node;
    this.fallbacks = new Fallbacks(this.state);
    this.isolation = new Isolation(agent.composition);
    this.levelMax = config.keys.max_cluster_level;
    this.tagSync = new TagSync(
      () => agent.composition().membership,
      (tags) => this.tagsOf(tags),
      ports.logger,
    );
    attachment.reporter = {
      report: () => this.report(),
      setTokens: () => agent.tokens.setSecrets,
      flush: () => (this.isDetached ? undefined : this.ownerAudit?.flush()),
    };
    attachment.changes.follow(() => this.update());
    if (this.state.last) this.use((this.applied = this.state.last));
  }

  override get directory(): string {
    return '.';
  }

  /** An agent that only starts `instances` keeps the jobs for itself. */
  override get isFirstApi(): boolean {
    const { pieces, keys } = this.agent.config;
    return this.hasDuties && (!pieces.isFamily || keys.layout === 'processes');
  }

  /** The duties and jobs outlast a restart of the owner, because a watch that starts again would repeat its events. */
  override get hasDuties(): boolean {
    return super.hasDuties && this.state.last?.isFirst === true && !this.isOwnerMissing;
  }

  override get savesSnapshots(): boolean {
    return false;
  }

  override get bootstrapReset(): BootstrapReset {
    return {
      read: async () => (await this.request({ readReset: true }))[0]!,
      remove: async () => void (await this.request({ removeReset: true })),
    };
  }

  override steps(): readonly Component[] {
    const step = { start: () => this.start(), stop: () => this.stop() };
    return [
      new InlineComponent(
        'attachment',
        () => step,
        () => this.isolation.readiness(),
      ),
    ];
  }

  override savedClusters(): readonly string[] {
    const own = super.savedClusters();
    return own.length > 0 ? own : (this.state.last?.clusterIds ?? []);
  }

  override audit(): AuditSink | undefined {
    const { config, ports } = this.agent;
    if (config.audit.length === 0) return undefined;
    return (this.ownerAudit ??= new OwnerAudit((audit) => this.request({ audit }), ports.logger));
  }

  override components(): readonly ComponentStatus[] {
    if (this.isReplica) return statusesOf({ ...this.ownStatus(), isReplica: true });
    const { components = [] } = this.state.last ?? {};
    if (!this.isDetached) return components;
    const lost = { state: this.isOwnerMissing ? 'missing' : 'detached', reason: 'it cannot be reached' };
    return components.map((one) => (one.isOwner ? { ...one, ...lost } : one));
  }

  override addressesOf(name: PieceName): readonly string[] {
    if (!this.routes.has(name)) this.routes.set(name, this.routesTo(name));
    return this.routes.get(name)!;
  }

  override tagsOf(current: Tags): Tags {
    const tags = withOwnersTags(current, this.ownersTags(current));
    if (this.agent.config.mode === 'client') return tags;
    return { ...tags, ...levelTags(Math.min(this.levelMax, levelOf(tags))) };
  }

  async confirmHolder(): Promise<void> {
    if (!(await this.hold(() => this.isHolder))) throw unavailable('this component is not attached to its owner');
  }

  /** Only the owner can say which of two `gossip` is the node's, so one that has lost the owner gives way. */
  nameClaimed(): void {
    if (this.isDetached) this.attachment.outdate('another gossip has joined with the name of this node');
  }

  override follow(listener: () => void): () => void {
    return this.attachment.changes.follow(listener);
  }

  override async holdLevel(levelMax: number): Promise<void> {
    this.levelMax = levelMax;
    this.update();
  }

  override reload(): Promise<readonly string[]> {
    return this.isReplica ? super.reload() : this.request({ reload: true });
  }

  override async leave(): Promise<void> {
    if (this.isReplica) throw needsNode();
    await this.request({ leave: true });
  }

  override async setToken(name: AgentTokenName, secret: string): Promise<void> {
    if (this.isReplica) throw needsNode();
    await this.request({ setToken: { name, secret } });
  }

  /** The owner reports all components, but cannot report its own absence. */
  protected override measured(): readonly ComponentStatus[] {
    return this.isDetached ? this.components().filter(({ isOwner }) => isOwner) : [];
  }

  private get isHolder(): boolean {
    return !this.isDetached && this.attachment.stream!.isConfirmed;
  }

  private get isDetached(): boolean {
    return !this.attachment.state.mayAct;
  }

  private get isReplica(): boolean {
    return this.agent.config.pieces.node.isReplica;
  }

  private get isGateway(): boolean {
    return this.agent.config.pieces.here.join() === 'dns-gateway';
  }

  private get isOwnerMissing(): boolean {
    return this.isDetached && this.detachedMs > COMPONENT_GRACE_MS;
  }

  /** Without the owner, nothing is known to be ready, and the other servers stand in for this one. */
  private routesTo(name: PieceName): readonly string[] {
    const { pieces } = this.agent.config;
    const { components = [] } = this.state.last ?? {};
    const { fallbackApis, fallbackServers } = this.fallbacks.others;
    if (name === pieces.node.ownerPiece)
      return [
        ...new Set([this.attachment.address, ...pieces.node.owners, ...(this.isDetached ? fallbackServers : [])]),
      ];
    const known = this.isDetached ? components.map((one) => ({ ...one, state: 'not-ready' })) : components;
    return routesTo(name, known, fallbackApis.length > 0 ? fallbackApis : fallbackServers);
  }

  override isOtherServer(address: string): boolean {
    return this.fallbacks.others.fallbackServers.includes(address);
  }

  /** An owner that has just restarted does not know its `catalog-api` yet, whose address therefore stays until it is missing. */
  private ownersTags(current: Tags): Tags {
    const { tags = {} } = this.state.last ?? {};
    const missing = [...missingComponents(tags), ...(this.isOwnerMissing ? [tags[OWNER_TAG]!] : [])];
    const api = missing.includes('catalog-api') ? undefined : current[API_TAG];
    return { ...(api && { [API_TAG]: api }), ...tags, ...(missing.length > 0 && { [MISSING_TAG]: missing.join() }) };
  }

  private async start(): Promise<void> {
    this.attachment.files.isStarting = false;
    this.timer = every(this.agent.ports.clock, REPORT_INTERVAL_MS, () => this.tick());
    this.update();
    // The readiness includes this step.
    this.agent.ports.clock.setTimer(0, () => this.attachment.stream?.report());
  }

  /** The owner first learns that this program takes no more calls. */
  private async stop(): Promise<void> {
    this.timer?.cancel();
    this.timer = undefined;
    this.attachment.stream?.report();
  }

  private report(): ReturnType<Reporter['report']> {
    const ofReloads = { errors: this.errors, refusals: this.prepared?.problems ?? [] };
    if (!this.timer) return { hasStarted: false, problem: 'it is starting or stopping', addresses: {}, ...ofReloads };
    const { problem, addresses } = this.ownStatus();
    return { hasStarted: true, problem, addresses, ...ofReloads };
  }

  private tick(): void {
    const [state, { stream }] = [this.state.current, this.attachment];
    this.detachedMs = this.isDetached ? this.detachedMs + REPORT_INTERVAL_MS : 0;
    const isUseful = this.isDetached || (state?.hasLeader && this.addressesOf('gossip').length > 0);
    this.uselessMs = isUseful ? 0 : this.uselessMs + REPORT_INTERVAL_MS;
    if (this.uselessMs > REPLICA_PATIENCE_MS && this.agent.config.pieces.node.owners.length > 1) {
      this.uselessMs = 0;
      stream?.end('that server has no leader or no gossip');
    }
    this.fallbacks.tick(REPORT_INTERVAL_MS);
    this.isolation.tick(REPORT_INTERVAL_MS);
    if (this.isolation.outdatedMs > (!state && this.isGateway ? ISOLATION_MS : COMPONENT_GRACE_MS))
      this.attachment.outdate(ISOLATED);
    void this.ownerAudit?.flush();
    this.update();
  }

  private update(): void {
    const [state, { stream }] = [this.state.current, this.attachment];
    this.routes.clear();
    if (!this.timer) return;
    if (state && (state !== this.applied || stream!.applied === 0)) {
      const outdated = this.outdatedSetting();
      if (outdated) return this.attachment.outdate(`the node has another ${outdated} now`);
      this.use((this.applied = state));
      this.applying = this.applying.then(async () => {
        await this.followReloads(state);
        stream!.applied = state.revision;
        stream!.report();
      });
      if (state.hasLeft && !this.isReplica) this.attachment.hooks.onLeft();
    }
    if (this.agent.config.pieces.here.includes('gossip')) void this.tagSync.run();
  }

  /** A program that has missed the preparation of a reload reads its files when it learns of the commit. */
  private async followReloads({ preparedId, reloadId }: NodeState): Promise<void> {
    const { agent, attachment, prepared } = this;
    if (reloadId !== '' && reloadId !== attachment.reloadId)
      this.errors = await (reloadId === prepared?.id ? prepared.commit() : agent.reload());
    attachment.reloadId = reloadId;
    if (preparedId !== '' && preparedId !== prepared?.id)
      this.prepared = { ...(await agent.prepareReload()), id: preparedId };
  }

  private use({ setTokens, configuredTokens, certificate, peeringCertificate }: NodeState): void {
    const { tokens, security } = this.agent;
    tokens.useOwners(setTokens, configuredTokens);
    if (certificate && !isDeepStrictEqual(certificate, security.issued)) security.useIssued(certificate);
    if (peeringCertificate && !isDeepStrictEqual(peeringCertificate, security.issuedForPeers))
      security.useForPeers(peeringCertificate);
  }

  private outdatedSetting(): string | undefined {
    const { config, identity } = this.agent;
    if (this.isReplica || this.isGateway) return undefined;
    const { nodeId, nodeName, advertiseHost } = this.attachment.completed(config);
    if (nodeId !== identity.nodeId) return 'ID';
    if (nodeName !== config.nodeName) return 'name';
    return advertiseHost === config.advertiseHost ? undefined : 'address';
  }

  private hold(holds: () => boolean): Promise<boolean> {
    const { ports, config } = this.agent;
    return holdsWithin(holds, this.attachment.changes.follow, ports.clock, config.keys.performance.rpc_hold_timeout);
  }

  private async request(request: ComponentRequest): Promise<readonly string[]> {
    const { attachment } = this;
    if (await this.hold(() => this.state.current !== undefined)) return attachment.stream!.request(request);
    throw serverError(`the owner of this node cannot be reached at ${attachment.address}`);
  }
}
