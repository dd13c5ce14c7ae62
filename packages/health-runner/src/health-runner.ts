import { messageOf, type Logger, type Startable } from '@tribune/platform';
import { maintenanceCheck, type CheckDefinition, type HealthCheck, type ServiceDefinition } from '@tribune/model';
import type {
  AgentApi,
  AgentOutcome,
  AskedBy,
  LocalNode,
  CheckSelector,
  LocalService,
  ServiceSelector,
  Origin,
} from '@tribune/protocol';
import { tenancyOf } from '@tribune/state-store';
import { inPartition, NO_NAME, type StoredName } from '@tribune/tenancy';
import { AliasWatcher } from './checks/alias/alias-watcher';
import { CheckRunners } from './checks/check-runners';
import { remoteGuard } from './checks/remote-guard';
import { CheckRegistry } from './local/check-registry';
import { mistakesAmong, refusalsOf, type FileDefinitions } from './local/examination';
import { FormerTenants } from './local/former-tenants';
import { LastResults } from './local/last-results';
import { checkRow } from './local/local-records';
import { ExposingProxies } from './local/exposing-proxies';
import { listedService } from './local/listed-service';
import { LocalState } from './local/local-state';
import { Maintenance } from './local/maintenance';
import { failed, notFound, unknownCheck } from './local/outcomes';
import { Reaper } from './local/reaper';
import { Recoveries } from './local/recoveries';
import { Registrar } from './local/registrar';
import { ServerOverrides } from './local/server-overrides';
import { loadDefinitions, restoreStored, type RestoreCollaborators } from './local/restore';
import { healthRunnerMetrics, type HealthRunnerMetrics } from './metrics';
import {
  nodeMetaOf,
  settingsOf,
  type HealthRunnerCollaborators,
  type HealthRunnerOptions,
  type HealthRunnerSettings,
} from './options';
import { openAgentStore, type AgentStore } from './persistence/agent-store';
import { createSchedule, type Schedule } from './schedule/schedule';
import { CheckScheduler } from './server-checks/check-scheduler';
import { externalChecks } from './server-checks/external-checks';
import { leasedChecks } from './server-checks/leased-checks';
import type { ServerChecksCollaborators } from './server-checks/running-checks';
import { ChangeOrigins, checkSubject, serviceSubject } from './sync/change-origins';
import { SyncTokens } from './sync/sync-tokens';
import { SyncWait } from './sync/sync-wait';
import { Syncer } from './sync/syncer';
import { readableLog } from './readable-log';

/** The local agent of one node: connects its parts and implements `agent.v1`. */
export class HealthRunner implements AgentApi, Startable {
  private readonly local = new LocalState();
  private readonly origins = new ChangeOrigins();
  private readonly settings: HealthRunnerSettings;
  private readonly logger: Logger;
  private readonly metrics: HealthRunnerMetrics;
  private readonly store: AgentStore;
  private readonly schedule: Schedule;
  private readonly runners: CheckRunners;
  private readonly aliases: AliasWatcher;
  private readonly exposingProxies: ExposingProxies;
  private readonly results: LastResults;
  private readonly registry: CheckRegistry;
  private readonly registrar: Registrar;
  private readonly maintenance: Maintenance;
  private readonly formerTenants: FormerTenants;
  private readonly reaper: Reaper;
  private readonly overrides: ServerOverrides;
  private readonly recoveries: Recoveries;
  private readonly leasedChecks: CheckScheduler | undefined;
  private readonly externalChecks: CheckScheduler | undefined;
  private readonly syncTokens: SyncTokens;
  private readonly syncer: Syncer;
  private readonly syncWait: SyncWait;
  /** Those of the last reload, including the skipped ones. Before it, the settings have them. */
  private reloaded: FileDefinitions | undefined;
  /** `discard_check_output`; can change at run time. */
  discardsOutput: boolean;
  private localNode: LocalNode;
  private started: Promise<void> | undefined;
  private deadlinesStored: Promise<void> | undefined;

  constructor(options: HealthRunnerOptions, collaborators: HealthRunnerCollaborators) {
    this.settings = settingsOf(options);
    this.localNode = this.settings.node;
    this.discardsOutput = this.settings.discardCheckOutput;
    const { clock, random, view, state } = collaborators;
    const { local, settings } = this;
    const logger = (this.logger = readableLog(collaborators.logger));
    const schedule = (this.schedule = createSchedule(clock, random, logger));
    const metrics = (this.metrics = healthRunnerMetrics(collaborators.metrics, local, {
      externalChecks: () => this.externalChecks?.size ?? 0,
      overdueChecks: () => schedule.overdue.count,
    }));
    const report: CheckRegistry['report'] = (...seen) => this.registry.report(...seen);
    this.store = openAgentStore(settings.dataDir, logger, collaborators.files);
    this.runners = new CheckRunners(
      {
        outputBytesMax: settings.checkOutputMaxSize,
        dockerHost: settings.dockerHost,
        agentTls: collaborators.agentTls,
        remoteGuard: remoteGuard(settings.checkNetworks),
      },
      { schedule, metrics, report },
    );
    this.leasedChecks = this.createLeasedChecks(collaborators);
    this.externalChecks = this.createExternalChecks(collaborators);
    this.syncTokens = new SyncTokens(collaborators.tokens ?? { secretOf: () => '' });
    this.overrides = new ServerOverrides({ node: () => this.storedName, local, state, view, clock, logger });
    this.recoveries = new Recoveries({ node: () => this.storedName, local, view, clock, logger });
    const { adopt } = this.overrides;
    const { viewOfToken = () => undefined } = collaborators;
    this.aliases = new AliasWatcher(this.storedName, {
      ...{ local, adopt, view, clock, random, logger, report },
      viewOfToken,
      tokenOf: (checkId) => this.syncTokens.of(local.check(checkId)!),
    });
    const reroute = (serviceId: StoredName): void => this.registry.reroute(serviceId);
    this.exposingProxies = new ExposingProxies({ local, view, clock, logger, reroute });
    this.results = new LastResults({ store: this.store, local, runners: this.runners, clock });
    this.registry = new CheckRegistry({
      local,
      runners: this.runners,
      aliases: this.aliases,
      store: this.store,
      results: this.results,
      clock,
      logger,
      discardOutput: () => this.discardsOutput,
      exposePorts: settings.exposePorts,
      exposingProxy: this.exposingProxies.of,
    });
    this.registrar = new Registrar(settings, { local, registry: this.registry, store: this.store });
    this.maintenance = new Maintenance({ local, registry: this.registry, store: this.store });
    this.reaper = new Reaper({ local, registrar: this.registrar, clock, logger });
    this.formerTenants = new FormerTenants({
      local,
      registrar: this.registrar,
      store: this.store.tenants,
      // The next regular sync makes up for a failure.
      replaced: () => void this.syncer.syncNow().catch(() => undefined),
      viewOfToken,
      state,
      view,
      clock,
      logger,
    });
    this.syncWait = new SyncWait(settings.syncWaitMs, clock, () => this.syncer.syncChanges());
    this.syncer = new Syncer(
      {
        checkUpdateIntervalMs: settings.checkUpdateIntervalNs / 1e6,
        syncIntervalMs: settings.syncIntervalMs,
        syncRetryMaxMs: settings.syncRetryMaxMs,
      },
      {
        node: () => ({ ...this.localNode, node: this.storedName }),
        tenancy: collaborators.tenancy ?? tenancyOf(view),
        tenantsSettled: () => this.formerTenants.settled(),
        origins: this.origins,
        recoveries: this.recoveries,
        tokens: this.syncTokens,
        isViewPartial: collaborators.isViewPartial ?? (() => false),
        local,
        state,
        view,
        clock,
        random,
        logger,
        metrics,
        clusterSize: () => collaborators.clusterSize?.() ?? view.tables.nodes.size,
      },
    );
  }

  /** With runners of their own: their ids are those of another node, and the agent's certificate is not for them. */
  private forServerChecks(collaborators: HealthRunnerCollaborators): ServerChecksCollaborators {
    const { state, view, serverToken: token = () => '', clock } = collaborators;
    const { logger, metrics, schedule } = this;
    const { checkOutputMaxSize: outputBytesMax, dockerHost } = this.settings;
    return {
      node: () => this.localNode.node,
      discardsOutput: () => this.discardsOutput,
      createRunners: (guard, report) =>
        new CheckRunners({ outputBytesMax, dockerHost, guard }, { schedule, metrics, report }),
      state,
      view,
      token,
      clock,
      logger,
    };
  }

  private createLeasedChecks(collaborators: HealthRunnerCollaborators): CheckScheduler | undefined {
    const { leasedChecks: given, checkNetworks: networks, node } = this.settings;
    const source = given && leasedChecks({ ...given, networks, address: node.address }, collaborators.view);
    return source && new CheckScheduler(source, this.forServerChecks(collaborators));
  }

  private createExternalChecks(collaborators: HealthRunnerCollaborators): CheckScheduler | undefined {
    const { externalChecks: given, checkNetworks: networks, checkUpdateIntervalNs } = this.settings;
    const source = given && externalChecks({ ...given, networks, outputIntervalMs: checkUpdateIntervalNs / 1e6 });
    return source && new CheckScheduler(source, this.forServerChecks(collaborators));
  }

  /**
   * Registers the definitions of files and stored registrations, then starts anti-entropy. No server is needed for
   * that.
   */
  start(): Promise<void> {
    this.started ??= this.restore();
    return this.started;
  }

  private async restore(): Promise<void> {
    await this.results.load(this.settings.restartMs);
    this.registry.pauseTtls();
    await loadDefinitions(this.restoring, this.settings.services, this.settings.checks);
    await restoreStored(this.restoring);
    await this.formerTenants.start();
    this.deadlinesStored = this.registry.resumeTtls();
    this.results.start();
    this.reaper.start();
    this.overrides.start();
    this.exposingProxies.start();
    this.leasedChecks?.start();
    this.externalChecks?.start();
    this.syncer.start();
  }

  async stop(): Promise<void> {
    if (!this.started) return;
    await this.started;
    this.started = undefined;
    await this.deadlinesStored;
    this.formerTenants.stop();
    this.reaper.stop();
    this.overrides.stop();
    this.exposingProxies.stop();
    this.leasedChecks?.stop();
    this.externalChecks?.stop();
    // It reads the runners' schedules.
    const saved = this.results.stop();
    this.runners.stopAll();
    this.schedule.timers.stop();
    this.schedule.overdue.stop();
    this.aliases.stop();
    await this.syncer.stop();
    await saved;
    await Promise.all([
      this.store.services.settled(),
      this.store.checks.settled(),
      this.store.ttls.settled(),
      this.store.tenants.settled(),
    ]);
  }

  node(): Promise<LocalNode> {
    return Promise.resolve(this.localNode);
  }

  async services(wanted?: ServiceSelector | readonly string[]): Promise<readonly LocalService[]> {
    await this.formerTenants.settled();
    const records =
      typeof wanted === 'function'
        ? this.local.services().filter(({ service }) => wanted(service))
        : this.local.services(wanted);
    return records.map(({ service, fromFile }) => ({
      service: listedService(service, this.overrides.weights(service.id, service.weights)),
      fromFile,
    }));
  }

  async checks(wanted?: CheckSelector | readonly string[]): Promise<readonly HealthCheck[]> {
    await this.formerTenants.settled();
    const records =
      typeof wanted === 'function'
        ? this.local.checks().filter(({ id, serviceId }) => wanted({ checkId: id, serviceId }))
        : this.local.checks(wanted);
    const own = records.map((record) => checkRow(record, this.storedName));
    return this.overrides.adopt(own);
  }

  changed(version: number, signal: AbortSignal): Promise<number> {
    return this.local.changed(version, signal);
  }

  registerService(
    definition: ServiceDefinition,
    { replaceExistingChecks, origin }: { readonly replaceExistingChecks: boolean; readonly origin?: Origin },
  ): Promise<AgentOutcome> {
    return this.asked(serviceSubject(definition.service.id), origin, () =>
      this.formerTenants.registerService(definition.service.id, async () => {
        const outcome = await this.registrar.registerService(definition, { replaceExistingChecks, fromFile: false });
        if (outcome.ok) this.recoveries.noteRegistration(definition.service.id);
        return outcome;
      }),
    );
  }

  deregisterService(id: StoredName, origin?: Origin): Promise<AgentOutcome> {
    return this.asked(serviceSubject(id), origin, () => this.registrar.deregisterService(id));
  }

  registerCheck(definition: CheckDefinition, origin?: Origin): Promise<AgentOutcome> {
    return this.asked(checkSubject(definition.checkId || definition.name), origin, () =>
      this.formerTenants.register(definition.serviceId, () =>
        this.registrar.registerCheck(definition, { fromFile: false, isPartOfService: false }),
      ),
    );
  }

  deregisterCheck(id: StoredName, origin?: Origin): Promise<AgentOutcome> {
    return this.asked(checkSubject(id), origin, () => this.registrar.deregisterCheck(id));
  }

  updateTtl(checkId: string, status: string, output: string): Promise<AgentOutcome> {
    return this.asked(checkSubject(checkId), undefined, () => this.heartbeat(checkId, status, output));
  }

  /** Frameworks register again after a 404. For a removed instance, only a new status counts, which can be its recovery. */
  private async heartbeat(checkId: string, status: string, output: string): Promise<AgentOutcome> {
    const check = this.local.check(checkId);
    const isRemoved = (): boolean => check?.type === 'ttl' && this.recoveries.isAwaited(check.serviceId);
    if (!isRemoved() || check?.state.status !== status) {
      const outcome = await this.registry.updateTtl(checkId, status, output);
      if (!isRemoved()) return outcome;
    }
    this.logger.warn('Heartbeat refused, as its service was removed from the catalog', { check: checkId });
    return notFound(unknownCheck(checkId));
  }

  nodeMaintenance(enable: boolean, reason: string, by: AskedBy = {}): Promise<AgentOutcome> {
    return this.maintained(NO_NAME, enable, by, (token) => this.maintenance.node(enable, { reason, token }));
  }

  serviceMaintenance(serviceId: StoredName, enable: boolean, reason: string, by: AskedBy = {}): Promise<AgentOutcome> {
    return this.maintained(serviceId, enable, by, (token) =>
      this.maintenance.service(serviceId, enable, { reason, token }),
    );
  }

  /** What somebody decides here replaces an earlier decision of the servers. */
  private maintained(
    serviceId: StoredName,
    enable: boolean,
    { token = '', origin }: AskedBy,
    work: (token: string) => Promise<AgentOutcome>,
  ): Promise<AgentOutcome> {
    return this.asked(checkSubject(maintenanceCheck(serviceId).checkId), origin, async () => {
      const by = { token: this.syncTokens.of({ token, fromFile: false }), origin };
      const yielded = await this.overrides.yieldMaintenance(serviceId, enable, by);
      return yielded.ok ? work(token) : yielded;
    });
  }

  /** Returns what prevents a reload. */
  mistakesIn(definitions: FileDefinitions): readonly string[] {
    return mistakesAmong(refusalsOf(definitions, this.local.services(), this.settings), this.reloaded ?? this.settings);
  }

  /** Changes nothing if the definitions have a new mistake. */
  async reload(
    services: readonly ServiceDefinition[],
    checks: readonly CheckDefinition[],
    nodeMeta: Readonly<Record<string, string>>,
  ): Promise<AgentOutcome> {
    const mistakes = this.mistakesIn({ services, checks });
    return mistakes.length > 0 ? failed(mistakes.join('\n')) : this.commitReload({ services, checks }, nodeMeta);
  }

  /**
   * Removes what the files no longer define; unchanged definitions keep their status and schedule. A definition that has become invalid
   * since the reload was checked is skipped, because the other components no longer turn back.
   */
  commitReload(definitions: FileDefinitions, nodeMeta: Readonly<Record<string, string>>): Promise<AgentOutcome> {
    return this.guarded(() => this.replaceDefinitions(definitions, nodeMeta));
  }

  private async replaceDefinitions(
    { services, checks }: FileDefinitions,
    nodeMeta: Readonly<Record<string, string>>,
  ): Promise<AgentOutcome> {
    const refusals = refusalsOf({ services, checks }, this.local.services(), this.settings);
    const problems = [...mistakesAmong(refusals, this.reloaded ?? this.settings)];
    this.reloaded = { services, checks };
    for (const [one, reason] of refusals)
      this.logger.error('definition refused', {
        id: 'service' in one ? one.service.id : one.checkId || one.name,
        reason,
      });
    const isValid = (one: ServiceDefinition | CheckDefinition): boolean => !refusals.has(one);
    this.registrar.takeDefined();
    problems.push(...(await loadDefinitions(this.restoring, services.filter(isValid), checks.filter(isValid))));
    const defined = this.registrar.takeDefined();
    for (const { id, fromFile } of this.local.services()) {
      if (fromFile && !defined.services.has(id)) await this.registrar.deregisterService(id);
    }
    for (const { id, fromFile } of this.local.checks()) {
      if (fromFile && !defined.checks.has(id)) await this.registrar.deregisterCheck(id);
    }
    this.localNode = { ...this.localNode, meta: nodeMetaOf(nodeMeta) };
    if (this.started) void this.syncer.syncNow();
    return problems.length === 0 ? { ok: true } : failed(problems.join('\n'));
  }

  async syncNow(): Promise<AgentOutcome> {
    this.aliases.reread();
    return this.syncer.syncNow();
  }

  /** A change that somebody asks for. */
  private async asked(
    subject: string,
    origin: Origin | undefined,
    work: () => Promise<AgentOutcome>,
  ): Promise<AgentOutcome> {
    const forget = origin && this.origins.note(subject, origin);
    this.syncWait.begin();
    const outcome = await this.guarded(work);
    if (outcome.ok) await this.syncWait.pass();
    else forget?.();
    return outcome;
  }

  /** A disk error is reported to the client: the change is in force, but lost after a restart. */
  private async guarded(work: () => Promise<AgentOutcome>): Promise<AgentOutcome> {
    try {
      return await work();
    } catch (thrown) {
      this.logger.error('change not stored', { error: messageOf(thrown) });
      return failed(`failed to persist: ${messageOf(thrown)}`);
    }
  }

  /** The name of the node in the catalog, which includes its partition. */
  private get storedName(): StoredName {
    return inPartition(this.settings.partition, this.localNode.node);
  }

  private get restoring(): RestoreCollaborators {
    const { local, registrar, registry, store, logger } = this;
    return { local, registrar, registry, store, logger };
  }
}

export function createHealthRunner(
  options: HealthRunnerOptions,
  collaborators: HealthRunnerCollaborators,
): HealthRunner {
  return new HealthRunner(options, collaborators);
}

/** Returns what a runner without any registrations of applications would refuse in a reload to these options. */
export function mistakesInFiles(next: HealthRunnerOptions, former: FileDefinitions): readonly string[] {
  const settings = settingsOf(next);
  return mistakesAmong(refusalsOf(settings, [], settings), former);
}
