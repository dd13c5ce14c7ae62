import { RemoteExec, WatchRunner } from '@tribune/automation';
import { advertisedRpcHost, discoveryFindings, telemetryOptionsOf, type AgentConfig } from '@tribune/config';
import { issuedCertificate, type ReceivedConfig } from '@tribune/enrolment/agent';
import { RESTART_TAG } from '@tribune/model';
import {
  hostMetrics,
  joinHostPort,
  messageOf,
  processMetrics,
  sleep,
  type Logger,
  type Readiness,
} from '@tribune/platform';
import type { AgentControl } from '@tribune/catalog-api';
import { ownTokenOf, type AgentTokenName, type ControlApi } from '@tribune/protocol';
import { Telemetry } from '@tribune/telemetry';
import { MetricsPush } from '@tribune/telemetry/push';
import { AgentTokenStore } from '../composition/agent-token-store';
import { outdateIgnoredTokens } from '../composition/persisted-tokens';
import { ConditionalComponent } from '../components/conditional-component';
import { InlineComponent } from '../components/component';
import type { Component } from '../components/component';
import { certificateMetric } from '../composition/certificate-metric';
import { Supervisor } from '../supervisor/supervisor';
import type {
  AgentHooks,
  AgentPorts,
  Composition,
  CompositionInput,
  Listening,
  PieceProcesses,
  PreparedReload,
  ReloadStep,
} from '../composition/composition';
import type { AgentIdentity } from '../options/identity';
import { ExpiryWarnings } from './expiry-warnings';
import { joinPool, rejoinPool } from './join';
import { Reloader } from './reloader';
import type * as SnapshotModule from './snapshot-component';
import type { Attachment } from '../node/component/attachment';
import type { LocalNode } from '../node/local-node';
import { nodeOf } from './node-role';
import { AgentSecurity } from '../composition/security';
import { TokenFiles } from '../composition/token-files';

/** The other programs that a process knows from its start. */
export interface AgentLinks extends Pick<CompositionInput, 'head' | 'family'> {
  /** The link to the owner of the node's state, if that is another program. */
  readonly attachment?: Attachment | undefined;
}

/** What the process that runs an agent does with it. */
export type RunningAgent = Pick<
  Agent,
  'start' | 'stop' | 'readiness' | 'reload' | 'leave' | 'announceRestart' | 'metricsText' | 'processes' | 'inForce'
>;

/** How long a leaving server waits for the others to drop it from the Raft group. */
const REMOVAL_WAIT_MS = 5_000;
const REMOVAL_POLL_MS = 50;

/** Starts, reloads and stops the components of one node; joins and leaves the cluster. */
export class Agent {
  private readonly composition: Composition;
  private readonly node: LocalNode;
  private readonly security: AgentSecurity;
  private readonly tokens: AgentTokenStore;
  private readonly supervisor: Supervisor;
  private readonly watches: WatchRunner;
  private readonly telemetry: Telemetry;
  private readonly dataPath: string;
  private readonly stopping = new AbortController();
  private readonly reloader: Reloader;
  private leaving: Promise<void> | undefined;

  constructor(
    private readonly config: AgentConfig,
    identity: AgentIdentity,
    private readonly ports: AgentPorts,
    private readonly hooks: AgentHooks & AgentLinks,
    compose: (input: CompositionInput) => Composition,
  ) {
    const { head, family, log, attachment } = hooks;
    this.dataPath = identity.dataPath;
    const readiness = (): Readiness => this.readiness();
    this.security = attachment?.security ?? new AgentSecurity(config, ports.logger.child('tls'), ports.clock);
    this.tokens = tokensOf(config, identity, ports.logger);
    const tokenFiles = new TokenFiles(config.keys.acl.token_files, this.tokens, ports);
    const { security, tokens } = this;
    const composition = (): Composition => this.composition;
    const prepareReload = (): Promise<PreparedReload> => this.prepareReload();
    this.node = nodeOf(
      { ...this.ownControl(), config, identity, ports, security, tokens, composition, readiness, prepareReload },
      attachment,
    );
    const control: AgentControl = { ...this.control(), readiness };
    certificateMetric(ports.metrics, this.security);
    if (config.telemetry.hasHostMetrics && !head) hostMetrics(ports.metrics, identity.dataPath);
    const telemetry = [ports, telemetryOptionsOf(config)] as const;
    this.telemetry = head ? head.telemetry(...telemetry) : new Telemetry(...telemetry);
    family?.shareTelemetry(this.telemetry);
    this.composition = compose({
      ...{ config, identity, control, head, family, log },
      ports: { ...ports, telemetry: this.telemetry },
      security: this.security,
      tokens: this.tokens,
      node: this.node,
      onFatal: hooks.onFatal,
    });
    // In a family, only the owner reports the course of a reload.
    const { debug } = ports.logger;
    const logger = head && attachment ? { ...ports.logger, info: debug, warn: debug } : ports.logger;
    this.reloader = new Reloader(config, identity, this.reloadSteps(), logger);
    this.tokens.follow((name) => this.useToken(name));
    this.watches = new WatchRunner(config.watches, {
      ...ports,
      logger: ports.logger.child('watch'),
      api: () => this.node.api(),
    });
    this.supervisor = new Supervisor(
      [
        new InlineComponent('token-files', () => tokenFiles),
        ...(config.autoEncrypt.tls && !attachment ? [this.certificate()] : []),
        ...this.composition.components,
        ...this.node.steps(),
        ...this.extras(),
      ],
      ports,
    );
  }

  /** Operations on the agent, wherever its pieces run. */
  private control(): AgentControl {
    const { node } = this;
    return {
      reload: () => node.reload(),
      leave: () => node.leave(),
      setToken: (name, secret) => node.setToken(name, secret),
      components: async () => node.components(),
      bootstrapReset: node.bootstrapReset,
    };
  }

  /** The same for the pieces of this process. */
  private ownControl(): ControlApi {
    return {
      reload: () => this.reloadHere(),
      leave: () => this.leaveAndStop(),
      setToken: async (name, secret) => this.tokens.set(name, secret),
    };
  }

  /** What the agent does besides its pieces. */
  private extras(): readonly Component[] {
    const { config, hooks, ports, telemetry, node } = this;
    const push = (): MetricsPush =>
      new MetricsPush(config.metricsPush, { ...ports, telemetry, logger: ports.logger.child('metrics') });
    const job = (name: string, create: () => Component, isWanted = (): boolean => node.isFirstApi): Component =>
      new ConditionalComponent(name, create, isWanted, (changed) => node.follow(changed));
    // The head of a family, or else the program with the API, has the metrics of the other pieces, too.
    const pushes = (): boolean => !hooks.head && (node.isFirstApi || config.pieces.node.isReplica);
    return [
      job('watches', () => new InlineComponent('watches', () => this.watches)),
      new InlineComponent('process-metrics', () => processMetrics(ports.metrics)),
      new InlineComponent('telemetry', () => telemetry),
      job('metrics-push', () => new InlineComponent('metrics-push', push), pushes),
      ...(hooks.head && hooks.attachment
        ? []
        : [new InlineComponent('expiry-warnings', () => new ExpiryWarnings(ports.clock, this.security))]),
      ...(config.keys.disable_remote_exec ? [] : [job('remote-exec', () => this.remoteExec())]),
      ...(config.snapshotAgent === undefined
        ? []
        : [
            job(
              'snapshot-agent',
              () => this.snapshots(),
              () => node.savesSnapshots,
            ),
          ]),
    ];
  }

  private snapshots(): Component {
    const { config, ports, composition } = this;
    // Few agents have it.
    const { snapshotComponent } = require('./snapshot-component') as typeof SnapshotModule;
    return snapshotComponent(config, {
      ...{ clock: ports.clock, logger: ports.logger.child('snapshot-agent'), dataPath: this.dataPath },
      ...{ api: () => this.node.api(), secret: () => composition.secret() },
      // DNS is not ready while its token is rejected, and backups must not wait for that.
      isReady: () => this.supervisor.readiness('dns-gateway').ready,
    });
  }

  /** Before everything else, because connections need it. */
  private certificate(): Component {
    const { config, ports, security, tokens } = this;
    const { membership } = this.composition;
    const collaborators = { ...ports, logger: ports.logger.child('auto-encrypt'), membership };
    const token = (): string => ownTokenOf(tokens);
    const received = (next: ReceivedConfig): void => {
      this.hooks.onReceived?.(next);
      void this.reload();
    };
    return new InlineComponent('certificate', () => {
      const renewal = issuedCertificate(
        config,
        { ...collaborators, token, received, use: (issued) => security.useIssued(issued) },
        this.hooks.received?.issued,
      );
      if (security.internalRpc !== 'plain')
        security.internalRpc.followFailures(({ refused }) => refused === 'own' && renewal.wasRefused());
      // A component is stopped only after its start, and this one waits for as long as the servers refuse.
      this.stopping.signal.addEventListener('abort', () => void renewal.stop(), { once: true });
      return renewal;
    });
  }

  private remoteExec(): Component {
    const { membership, agent } = this.composition;
    const { clock, logger } = this.ports;
    const { nodeName, partition } = this.config;
    const own = { api: () => this.node.api(), token: () => ownTokenOf(this.tokens) };
    const collaborators = { nodeName, partition, membership, agent, clock, ...own };
    return new InlineComponent(
      'remote-exec',
      () => new RemoteExec({ ...collaborators, logger: logger.child('remote-exec') }),
    );
  }

  /** Starts the components in order. Joining continues in the background. */
  async start(): Promise<void> {
    await this.supervisor.start();
    if (this.stopping.signal.aborted || !this.config.pieces.here.includes('gossip')) return;
    for (const { key, message } of discoveryFindings(this.config)) this.ports.logger.warn(`${key}: ${message}`);
    void this.join('lan', this.config.joinLan);
    const { serfWan, joinWan, gatewayFederation } = this.config;
    const addresses = [...joinWan.addresses, ...(gatewayFederation?.join ?? [])];
    if (serfWan) void this.join('wan', { ...joinWan, addresses });
  }

  get processes(): PieceProcesses | undefined {
    return this.hooks.family;
  }

  listening(): Listening {
    return this.composition.listening();
  }

  readiness(): Readiness {
    return this.security.explain(this.supervisor.readiness());
  }

  /** What `kill -USR1` prints: the metrics of the last ten seconds, as Consul's in-memory sink writes them. */
  metricsText(): Promise<string> {
    return this.telemetry.text();
  }

  /** Applies settings that can change at run time, also in attached programs. Returns the problems that prevented it. */
  reload(): Promise<readonly string[]> {
    return this.hooks.attachment ? this.reloadHere() : this.node.reload();
  }

  private prepareReload(): Promise<PreparedReload> {
    return this.reloader.prepare(this.hooks.readConfig);
  }

  get inForce(): AgentConfig {
    return this.reloader.inForce;
  }

  private async reloadHere(): Promise<readonly string[]> {
    return (await this.prepareReload()).commit();
  }

  private reloadSteps(): readonly ReloadStep[] {
    return [
      (next) => this.security.prepareReload(next),
      (next) => () => this.ports.logger.setLevel(next.log.level),
      (next) => () => this.tokens.reload(next.accessControl.tokens),
      ...this.composition.reloadSteps,
      (next) => () => this.watches.replace(next.watches),
      (next) => () => this.node.holdLevel(next.keys.max_cluster_level),
      (next) => () => this.telemetry.reload(telemetryOptionsOf(next)),
      (next) => () => this.hooks.onReloaded?.(next),
    ];
  }

  /** What was refused before may be allowed now. */
  private useToken(name: AgentTokenName): void {
    const { logger } = this.ports;
    logger.info("Updated agent's ACL token", { token: name });
    const hasServices = this.config.pieces.here.includes('health-runner');
    if (!hasServices || !['agent', 'default', 'config_file_service_registration'].includes(name)) return;
    this.composition.agent
      .syncNow()
      .catch((error: unknown) => logger.warn('sync with the catalog failed', { reason: messageOf(error) }));
  }

  /** Leaves the cluster. Idempotent. */
  leave(): Promise<void> {
    return (this.leaving ??= this.leaveOnce());
  }

  /** Tells the cluster that this agent is about to stop and will return, so that its absence is no failure. Never rejects. */
  async announceRestart(): Promise<void> {
    if (!this.config.pieces.here.includes('gossip')) return;
    const { membership } = this.composition;
    try {
      await membership.setTags({ ...(await membership.localMember()).tags, [RESTART_TAG]: '1' });
    } catch (error) {
      this.ports.logger.warn('the restart was not announced', { reason: messageOf(error) });
    }
  }

  /** The agent stops even if the leave fails. */
  private async leaveAndStop(): Promise<void> {
    await this.leave().catch((error: unknown) => this.ports.logger.error('leave failed', { reason: messageOf(error) }));
    this.hooks.onLeft();
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    await this.supervisor.stop();
    this.composition.close();
    this.hooks.family?.close();
  }

  private async join(pool: 'lan' | 'wan', plan: AgentConfig['joinLan']): Promise<void> {
    const { clock, random, logger } = this.ports;
    const { config } = this;
    const own =
      pool === 'lan'
        ? { host: config.advertiseHost, port: config.serfLan.port }
        : { host: config.advertiseWanHost, port: config.serfWan!.port };
    const joined = (): void => (pool === 'lan' ? this.hooks.onJoined() : undefined);
    const collaborators = { membership: this.composition.membership, clock, random, logger, own, joined };
    const failure = await joinPool(pool, plan, collaborators, this.stopping.signal);
    if (failure === undefined) await rejoinPool(pool, plan, collaborators, this.stopping.signal);
    else (this.hooks.onJoinFailed ?? this.hooks.onFatal)(new Error(failure));
  }

  private async leaveOnce(): Promise<void> {
    const { logger } = this.ports;
    logger.info('leaving the cluster');
    const isServer = this.config.mode === 'server';
    const othersVote = isServer && (await this.otherVoters()) > 0;
    if (othersVote) await this.transferLeadership();
    await this.composition.membership.leave();
    if (othersVote) await this.awaitRemoval();
    logger.info('left the cluster');
  }

  /** Otherwise the cluster would have no leader until the next election. */
  private async transferLeadership(): Promise<void> {
    const { state } = this.composition;
    const status = await state.status();
    if (!status.isLeader) return;
    const outcome = await this.composition.transferLeadership();
    if (!outcome.ok) this.ports.logger.warn('leadership transfer failed', { reason: outcome.reason });
  }

  private async otherVoters(): Promise<number> {
    const status = await this.composition.state.status();
    return status.peers.length - 1;
  }

  /** Waits until this server is no longer a Raft peer, so that it does not count for the majority after it has stopped. */
  private async awaitRemoval(): Promise<void> {
    const { clock } = this.ports;
    const deadlineMs = clock.monotonicMs() + Math.max(REMOVAL_WAIT_MS, this.config.keys.performance.leave_drain_time);
    const own = joinHostPort(advertisedRpcHost(this.config), this.config.serverRpc.port);
    while (clock.monotonicMs() < deadlineMs) {
      const { peers } = await this.composition.state.status();
      if (!peers.includes(own)) return;
      await sleep(clock, REMOVAL_POLL_MS, this.stopping.signal);
    }
  }
}

function tokensOf({ accessControl, keys }: AgentConfig, { dataPath }: AgentIdentity, logger: Logger): AgentTokenStore {
  const { tokens: given, persistTokens } = accessControl;
  const folder = persistTokens && dataPath !== '' ? dataPath : undefined;
  const persistence = keys.acl.enable_token_persistence;
  if (dataPath !== '') outdateIgnoredTokens(dataPath, persistence, logger);
  return new AgentTokenStore({ given, folder, ignoresLeftovers: persistence === undefined }, logger);
}
