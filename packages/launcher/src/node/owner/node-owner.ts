import { isRepeated, PIECES, type PieceName } from '@tribune/config';
import { serverOf } from '@tribune/model';
import { Changes, holdsWithin, every, splitHostPort, type Timer, type IssuedCertificate } from '@tribune/platform';
import type { AgentTokenName, ApiAddress, ComponentHello, ComponentStatus } from '@tribune/protocol';
import { REPORT_INTERVAL_MS, serveAttachments, serveNodeStatus } from '@tribune/protocol/node';
import { InlineComponent } from '../../components/component';
import type { Ownership } from '../../composition/node-link';
import { settingsAt, withPiecesToken } from '../../composition/piece-channel';
import { TagSync, withOwnersTags, type Tags } from '../announced-tags';
import { reachedAt, routesTo } from '../component-status';
import { LocalNode, type LocalAgent } from '../local-node';
import { tokensFor } from '../shares';
import { Announcement, fallbackApisAmong } from './announcement';
import { ApiBridge } from './api-bridge';
import type { AttachedProgram, UnnumberedState } from './attached-program';
import { OwnerFiles } from './owner-files';
import { Presence } from './presence';
import { execute } from './requests';
import { Roster } from './roster';

/** A reload or a new token waits this long for the attached programs. */
const APPLY_MS = 20_000;

type Distribution = Record<'applied' | 'late', readonly AttachedProgram[]>;

/** The owner of a node's state, to which the node's other programs attach. Everything that it tells them follows from `publish`. */
export class NodeOwner extends LocalNode {
  readonly ownership: Ownership;
  private readonly changes = new Changes();
  private readonly kept: OwnerFiles;
  private readonly roster: Roster;
  private readonly presence: Presence;
  private readonly announcement: Announcement;
  private readonly tagSync: TagSync;
  private readonly bridge: ApiBridge | undefined;
  private statuses: readonly ComponentStatus[] = [];
  private fallbackApis: readonly string[] = [];
  private fallbackServers: readonly string[] = [];
  private routes = new Map<PieceName, readonly string[]>();
  private reloadId: string;
  private preparedId = '';
  private reloading: Promise<readonly string[]> = Promise.resolve([]);
  private hasReloaded = false;
  private hasLeft = false;
  private timer: Timer | undefined;

  constructor(agent: LocalAgent) {
    super(agent);
    const { config, identity, ports, tokens, security } = agent;
    const { clock, logger } = ports;
    const changed = (): void => this.publish();
    this.kept = new OwnerFiles(this.files, this.directory);
    this.reloadId = this.kept.reloadId();
    this.roster = new Roster(config, {
      clock,
      logger,
      changed,
      files: this.kept,
      stateFor: (program) => this.stateFor(program),
      respond: ({ hello }, request) => execute(request, hello, this, this.kept),
      recovered: (hello) => this.recoverTokens(hello),
    });
    this.presence = new Presence(agent, this.roster, this.kept);
    this.announcement = new Announcement(config, identity, changed);
    this.announcement.observe([], this.presence.missing);
    this.tagSync = new TagSync(
      () => agent.composition().membership,
      (tags) => this.tagsOf(tags),
      logger,
    );
    this.bridge = config.snapshotAgent === undefined || this.isFirstApi ? undefined : this.bridgeToApi();
    this.ownership = this.forPieces();
    tokens.follow(changed);
    security.followIssued(changed);
    // A wrong path stops the start, as it does in a combined agent.
    this.audit();
  }

  override get savesSnapshots(): boolean {
    return this.isFirstApi || this.roster.running('catalog-api') !== undefined;
  }

  override api(): ApiAddress {
    return this.bridge?.address ?? super.api();
  }

  override components(): readonly ComponentStatus[] {
    return this.statuses;
  }

  override addressesOf(name: PieceName): readonly string[] {
    if (!this.routes.has(name)) this.routes.set(name, routesTo(name, this.statuses, this.fallbackApis));
    return this.routes.get(name)!;
  }

  override isOtherServer(address: string): boolean {
    return this.fallbackServers.includes(address);
  }

  override tagsOf(configured: Tags): Tags {
    return withOwnersTags(configured, this.announcement.tags);
  }

  override follow(listener: () => void): () => void {
    return this.changes.follow(listener);
  }

  override async holdLevel(levelMax: number): Promise<void> {
    if (this.agent.config.mode === 'server') await this.announcement.holdLevel(levelMax);
  }

  override reload(): Promise<readonly string[]> {
    return (this.reloading = this.reloading.then(() => this.reloadAll()));
  }

  override async setToken(name: AgentTokenName, secret: string): Promise<void> {
    await super.setToken(name, secret);
    await this.distribute();
  }

  override async leave(): Promise<void> {
    await super.leave();
    this.hasLeft = true;
    this.publish();
  }

  protected override measured(): readonly ComponentStatus[] {
    return this.statuses;
  }

  private async start(): Promise<void> {
    await this.bridge?.start();
    this.timer = every(this.agent.ports.clock, REPORT_INTERVAL_MS, () => {
      this.roster.tick(REPORT_INTERVAL_MS);
      this.publish(REPORT_INTERVAL_MS);
    });
    this.publish();
  }

  private async stop(): Promise<void> {
    this.timer?.cancel();
    this.timer = undefined;
    await Promise.all([this.bridge?.stop(), this.kept.settled()]);
  }

  private publish(elapsedMs = 0): void {
    if (!this.timer) return;
    const { presence, roster } = this;
    const { server } = this.agent.composition();
    presence.observe(elapsedMs);
    this.statuses = this.collectStatuses();
    const others = this.agent.config.pieces.isFamily ? [] : (server?.liveServers() ?? []);
    this.fallbackApis = fallbackApisAmong(others);
    this.fallbackServers = others.flatMap((one) => serverOf(one)?.rpcAddress ?? []);
    this.routes.clear();
    this.announcement.observe(this.statuses, presence.missing);
    server?.noteMissing(presence.missing);
    for (const program of roster.programs) program.update(this.stateFor(program));
    if (this.agent.config.pieces.here.includes('gossip')) void this.tagSync.run();
    this.changes.notify();
  }

  private collectStatuses(): readonly ComponentStatus[] {
    const host = splitHostPort(this.agent.config.pieces.node.owners[0]!)?.host ?? '';
    const own = super.components().map((one) => ({ ...one, addresses: reachedAt(host, one.addresses) }));
    const attached = this.roster.programs.flatMap((program) => (program.isWelcome ? program.statuses() : []));
    const all = [...own, ...attached, ...this.presence.statuses()];
    return PIECES.flatMap((name) => all.filter(({ kind }) => kind === name));
  }

  private stateFor(program: AttachedProgram): UnnumberedState {
    const { config, identity, tokens, security } = this.agent;
    const { kinds } = program.hello;
    const { serf_lan = '', serf_wan = '' } = this.statuses.find(({ kind }) => kind === 'gossip')?.addresses ?? {};
    // That of a server is only for its public gRPC port, unless it comes from the cluster's CA.
    const { server } = this.agent.composition();
    const hasApi = kinds.includes('catalog-api');
    const needsCertificate = config.mode === 'server' && !config.keys.cluster_ca ? hasApi : kinds.join() !== 'gossip';
    return {
      nodeId: identity.nodeId,
      nodeName: config.nodeName,
      address: splitHostPort(serf_lan)?.host ?? '',
      wanAddress: splitHostPort(serf_wan)?.host ?? '',
      reloadId: this.reloadId,
      preparedId: this.preparedId,
      setTokens: tokensFor(kinds, tokens.setSecrets),
      configuredTokens: tokensFor(kinds, tokens.configuredSecrets),
      certificate: needsCertificate ? sent(security.issued) : null,
      peeringCertificate: hasApi ? sent(security.issuedForPeers) : null,
      tags: kinds.includes('gossip') ? this.announcement.tags : {},
      components: this.statuses,
      fallbackApis: this.fallbackApis,
      fallbackServers: kinds.some((kind) => isRepeated(kind as PieceName)) ? this.fallbackServers : [],
      isFirst: !this.hasDuties && this.roster.running('catalog-api') === program,
      hasLeader: server?.hasLeader ?? false,
      serverClusterId: server?.clusterId ?? '',
      hasLeft: this.hasLeft,
      clusterIds: config.mode === 'client' && !program.hello.isRunning ? [...this.savedClusters()] : [],
    };
  }

  /** Every program of the node prepares before any commits. A replica belongs to no node, so it cannot refuse. */
  private async reloadAll(): Promise<readonly string[]> {
    const { random, logger } = this.agent.ports;
    const own = await this.agent.prepareReload();
    if (own.problems.length > 0) return own.problems;
    const id = (this.preparedId = random.uuid());
    const asked = await this.distribute();
    const away = this.presence.awayBesides([...asked.applied, ...asked.late]);
    const problems = [
      ...problemsOf(asked, ({ hello, report }) => (hello.isReplica ? [] : report.refusals)),
      ...away.flatMap((kind) => own.refusalsInPlaceOf(kind)),
    ];
    this.preparedId = '';
    if (problems.length > 0) {
      logger.error('reload failed, keeping the previous configuration', { problems });
      return problems;
    }
    await this.kept.saveReloadId(id);
    const ofOwner = await own.commit();
    this.reloadId = id;
    this.hasReloaded = true;
    return [...ofOwner, ...problemsOf(await this.distribute(), ({ report }) => report.errors)];
  }

  /** Waits until the running programs have applied the state. One that detaches meanwhile gets it when it returns. */
  private async distribute(): Promise<Distribution> {
    this.publish();
    const tests = new Map(this.roster.programs.map((program) => [program, program.catchingUp()]));
    const those = (hasApplied: boolean): readonly AttachedProgram[] =>
      this.roster.programs.filter((program) => program.report.hasStarted && tests.get(program)?.() === hasApplied);
    await holdsWithin(() => those(false).length === 0, this.changes.follow, this.agent.ports.clock, APPLY_MS);
    return { applied: those(true), late: those(false) };
  }

  /** Tokens that are not persisted last until a reload, or until all programs of the node have stopped. */
  private recoverTokens({ kinds, setTokens }: ComponentHello): void {
    const { tokens, config } = this.agent;
    if (this.hasReloaded || config.accessControl.persistTokens) return;
    for (const [name, secret] of Object.entries(tokensFor(kinds, setTokens)))
      if (!(name in tokens.setSecrets)) tokens.set(name as AgentTokenName, secret);
  }

  private bridgeToApi(): ApiBridge {
    return new ApiBridge(this.directory, () => {
      const status = this.roster
        .running('catalog-api')
        ?.statuses()
        .find(({ kind }) => kind === 'catalog-api');
      const address = status?.addresses['catalog-api'];
      return address ? withPiecesToken(this.agent.config, settingsAt(this.agent, 'catalog-api', address)) : undefined;
    });
  }

  private forPieces(): Ownership {
    return {
      tags: this.announcement,
      component: new InlineComponent('owner', () => ({ start: () => this.start(), stop: () => this.stop() })),
      serve: (grpc) => {
        serveAttachments(grpc, (stream, caller) => this.roster.accept(stream, caller));
        return () => this.roster.close();
      },
      serveStatus: (grpc) => serveNodeStatus(grpc, () => this.statuses),
      isRelay: (host) => this.roster.running('gossip')?.host === host,
    };
  }
}

function problemsOf(
  { applied, late }: Distribution,
  reported: (program: AttachedProgram) => readonly string[],
): readonly string[] {
  const named = ({ hello }: AttachedProgram, problem: string): string => `${hello.kinds.join()}: ${problem}`;
  return [
    ...new Set(applied.flatMap((program) => reported(program).map((problem) => named(program, problem)))),
    ...late.map((program) => named(program, `the reload has not ended within ${APPLY_MS / 1000} s`)),
  ];
}

const sent = (issued: IssuedCertificate | undefined): UnnumberedState['certificate'] =>
  issued ? { serverAuthorities: [], ...issued } : null;
