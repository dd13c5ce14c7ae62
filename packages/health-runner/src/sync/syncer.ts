import { type Clock, type Logger, messageOf, type Random, type Timer } from '@tribune/platform';
import type { AgentOutcome, StateApi } from '@tribune/protocol';
import { registeredCheck, type Command, type View } from '@tribune/state-store';
import type { StoredName, Tenancy } from '@tribune/tenancy';
import { paceAfterWrite, reasonDelayMs, type ReasonPace } from '../core/reason-pace';
import type { LocalChange, LocalState } from '../local/local-state';
import { DONE, failed } from '../local/outcomes';
import type { Recoveries } from '../local/recoveries';
import type { HealthRunnerMetrics } from '../metrics';
import { CatalogLink } from './catalog-link';
import { CatalogWatch } from './catalog-watch';
import type { ChangeOrigins } from './change-origins';
import { planNode, planRows, tagOverrides, type OwnNode } from './plan';
import { Removals } from './removals';
import { RemovedRows } from './removed-rows';
import { changedScopes, fullScopes, type Scope } from './scopes';
import { SyncLog } from './sync-log';
import type { SyncTokens } from './sync-tokens';
import { fullSyncDelayMs, outputDelayMs, retryDelayMs } from './sync-interval';

export interface SyncerOptions {
  readonly checkUpdateIntervalMs: number;
  readonly syncIntervalMs: number;
  readonly syncRetryMaxMs: number;
}

export interface SyncerCollaborators {
  readonly node: () => OwnNode;
  readonly origins: ChangeOrigins;
  readonly recoveries: Recoveries;
  readonly tokens: SyncTokens;
  /** The view has only the rows that the agent's token may read. */
  readonly isViewPartial: () => boolean;
  readonly tenancy: Tenancy;
  /** Resolves when the registrations of former tenants are removed. */
  readonly tenantsSettled: () => Promise<void> | undefined;
  readonly local: LocalState;
  readonly state: StateApi;
  readonly view: View;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: HealthRunnerMetrics;
  /** Number of nodes in the cluster, as far as this agent knows. */
  readonly clusterSize: () => number;
}

/**
 * Anti-entropy: makes the catalog equal to the agent's services and checks.
 *
 *     change ──► dirty ids ──► one sync per turn, those ids only        output only ──► delayed, then dirty
 *     every minute (scaled, jittered) ──► full comparison               failure ──► retry, everything compared
 *     restore, new cluster, lost row ──► full comparison
 */
export class Syncer {
  private dirtyServices = new Set<StoredName>();
  private dirtyChecks = new Set<StoredName>();
  /** The checks that were dirty when the last sync began. It writes their outputs, even if those have changed again. */
  private dueChecks: ReadonlySet<string> = new Set();
  private readonly delayed = new Map<string, Timer>();
  /** These belong to the checks that are not passing, and whose output has changed. */
  private readonly paces = new Map<string, ReasonPace>();
  private fullWanted = true;
  /** Monotonic time of the next full sync. */
  private nextFullMs = 0;
  private failures = 0;
  /** Whether the running sync has postponed a write, and how many full syncs in a row have. */
  private hasPostponed = false;
  private postponements = 0;
  private running: Promise<AgentOutcome> | undefined;
  private timer: Timer | undefined;
  private unfollow: (() => void) | undefined;
  private watch: CatalogWatch | undefined;
  private isStopped = true;
  private link: CatalogLink;
  private readonly log: SyncLog;
  private readonly removed: RemovedRows;

  constructor(
    private readonly options: SyncerOptions,
    private readonly collaborators: SyncerCollaborators,
  ) {
    this.log = new SyncLog(collaborators.logger, (object, action) => collaborators.metrics.blocked(object, action));
    this.removed = new RemovedRows(collaborators.local);
    this.link = this.newLink();
  }

  private newLink(): CatalogLink {
    return new CatalogLink({
      ...this.collaborators,
      log: this.log,
      removed: this.removed,
      postponed: () => void (this.hasPostponed = true),
    });
  }

  start(): void {
    if (!this.isStopped) return;
    this.isStopped = false;
    this.link = this.newLink();
    this.unfollow = this.collaborators.local.follow((change) => this.handleChange(change));
    this.watch = new CatalogWatch(this.collaborators, (isReplaced) => this.compareAgain(isReplaced));
    this.plan(0);
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    this.unfollow?.();
    this.watch?.stop();
    this.timer?.cancel();
    this.timer = undefined;
    for (const timer of this.delayed.values()) timer.cancel();
    this.delayed.clear();
    this.link.close();
    await this.running;
  }

  /** Runs a full sync that begins after this call. */
  async syncNow(): Promise<AgentOutcome> {
    // The caller expects that everything written before is compared; regular syncs do not need that.
    await this.link.requireRevision();
    while (this.running) await this.running;
    this.fullWanted = true;
    return this.run();
  }

  /** Syncs the changes so far. Returns undefined if there are none, or while syncs fail. Never rejects. */
  syncChanges(): Promise<void> | undefined {
    const { running, isDirty } = this;
    if (!this.isWorking || !(running || isDirty)) return undefined;
    return Promise.resolve(running).then(async () => {
      if (isDirty && this.isWorking && (this.running || this.isDirty)) await this.run();
    });
  }

  private get isWorking(): boolean {
    return !this.isStopped && this.failures === 0;
  }

  private get isDirty(): boolean {
    return this.fullWanted || this.dirtyServices.size > 0 || this.dirtyChecks.size > 0;
  }

  private compareAgain(isReplaced: boolean): void {
    const { isViewPartial, node } = this.collaborators;
    if (isReplaced) {
      this.link.beginAnew();
      this.postponements = 0;
      // A backup can have rows that were deregistered since, and an agent without a token cannot see them.
      if (isViewPartial() && !this.link.tables.nodes.get(node().node)) this.removed.repeat();
    }
    this.fullWanted = true;
    this.plan(0);
  }

  private handleChange(change: LocalChange): void {
    this.removed.note(change, this.collaborators.isViewPartial());
    if (change.kind === 'service') this.dirtyServices.add(change.id);
    // A removal may have ended: what was held back is registered again.
    else if (change.kind === 'overrides') this.fullWanted = true;
    else if (change.what === 'output' && this.options.checkUpdateIntervalMs > 0) return this.delayOutput(change.id);
    else {
      this.cancelDelay(change.id);
      this.paces.delete(change.id);
      this.dirtyChecks.add(change.id);
    }
    // Without servers only the retry timer starts a sync; changes are added to it.
    if (this.failures === 0) this.plan(0);
  }

  private delayOutput(checkId: StoredName): void {
    if (this.delayed.has(checkId)) return;
    const { clock, random, local } = this.collaborators;
    const isReason = local.check(checkId)?.state.status !== 'passing';
    const reasonMs = isReason ? reasonDelayMs(this.paces.get(checkId), clock.monotonicMs()) : Infinity;
    const delayMs = Math.min(reasonMs, outputDelayMs(this.options.checkUpdateIntervalMs, random));
    const timer = clock.setTimer(delayMs, () => {
      this.delayed.delete(checkId);
      if (isReason) this.paces.set(checkId, paceAfterWrite(this.paces.get(checkId), clock.monotonicMs()));
      this.dirtyChecks.add(checkId);
      if (this.failures === 0) this.plan(0);
    });
    this.delayed.set(checkId, timer);
  }

  private cancelDelay(checkId: string): void {
    this.delayed.get(checkId)?.cancel();
    this.delayed.delete(checkId);
  }

  /** At most one timer: an earlier time replaces a later one. */
  private plan(delayMs: number): void {
    if (this.isStopped || this.running) return;
    this.timer?.cancel();
    this.timer = this.collaborators.clock.setTimer(delayMs, () => {
      this.timer = undefined;
      if (this.nextFullMs <= this.collaborators.clock.monotonicMs()) this.fullWanted = true;
      void this.run();
    });
  }

  private run(): Promise<AgentOutcome> {
    this.running ??= this.turn().finally(() => {
      this.running = undefined;
      this.planNext();
    });
    return this.running;
  }

  private planNext(): void {
    const { clock, random } = this.collaborators;
    if (this.failures > 0) return this.plan(retryDelayMs(this.failures, this.options.syncRetryMaxMs, random));
    this.plan(this.isDirty ? 0 : Math.max(0, this.nextFullMs - clock.monotonicMs()));
  }

  private async turn(): Promise<AgentOutcome> {
    const { clock, metrics, logger } = this.collaborators;
    const kind = this.fullWanted ? 'full' : 'changes';
    const startedMs = clock.monotonicMs();
    const { local, origins } = this.collaborators;
    origins.syncBegins();
    this.hasPostponed = false;
    const registered = local.takeRegistrations();
    const outcome = await this.attempt(this.takeScope(), registered).catch((thrown: unknown) =>
      failed(messageOf(thrown)),
    );
    if (!outcome.ok) for (const id of registered) local.noteRegistration(id);
    metrics.synced(kind, outcome.ok, (clock.monotonicMs() - startedMs) / 1000);
    if (outcome.ok) {
      origins.synced();
      this.failures = 0;
      if (kind === 'full') this.scheduleFull();
      if (this.hasPostponed) this.retryPostponed();
    } else {
      this.failures++;
      this.fullWanted = true;
      if (!this.isStopped)
        logger.warn('sync with the catalog failed', { kind, error: outcome.reason, failures: this.failures });
    }
    return outcome;
  }

  private scheduleFull(): void {
    const { clock, random, clusterSize } = this.collaborators;
    this.postponements = this.hasPostponed ? this.postponements + 1 : 0;
    this.nextFullMs = clock.monotonicMs() + fullSyncDelayMs(this.options.syncIntervalMs, clusterSize(), random);
  }

  /** Brings the next full sync forward, with backoff. Other changes are still synced immediately. */
  private retryPostponed(): void {
    const { clock, random } = this.collaborators;
    const delayMs = retryDelayMs(this.postponements + 1, this.options.syncRetryMaxMs, random);
    this.nextFullMs = Math.min(this.nextFullMs, clock.monotonicMs() + delayMs);
  }

  /** The rows to compare; undefined for all. Later changes belong to the next sync. */
  private takeScope(): Scope | undefined {
    const scope = this.fullWanted ? undefined : { services: this.dirtyServices, checks: this.dirtyChecks };
    this.fullWanted = false;
    this.dirtyServices = new Set();
    this.dueChecks = this.dirtyChecks;
    this.dirtyChecks = new Set();
    return scope;
  }

  private attempt(changed: Scope | undefined, registered: ReadonlySet<string>): Promise<AgentOutcome> {
    const name = this.collaborators.node().node;
    return this.link.withNode(name, async () => {
      await this.collaborators.tenantsSettled();
      const removals = new Removals(this.link.tables, name, registered, this.collaborators.recoveries);
      if (removals.ofNode) return DONE;
      // Before the comparison, which removes what can be seen.
      const unseen = this.removed.take(name, this.link.tables);
      const compared = await this.compare(name, changed, removals);
      const outcome = compared.ok ? await this.removeUnseen(unseen) : compared;
      if (!outcome.ok) this.removed.restore(unseen);
      return outcome;
    });
  }

  private async compare(name: StoredName, changed: Scope | undefined, removals: Removals): Promise<AgentOutcome> {
    const { local, node, tokens } = this.collaborators;
    const registration = planNode(node(), this.link.tables.nodes.get(name));
    if (registration) {
      const registered = await this.link.send([{ command: registration, token: tokens.agent }]);
      if (!registered.ok) return registered;
    }
    const scopes = changed ? changedScopes(local, changed) : fullScopes(local, this.link.tables, name);
    for (const [i, scope] of scopes.entries()) {
      if (i > 0) await new Promise((resolve) => setImmediate(resolve));
      if (this.isStopped) return failed('the agent stops');
      // A registration just changed at the agent has newer tags than the catalog, for example after a failover.
      if (!changed) this.acceptTagOverrides(scope, name);
      const outcome = await this.syncRows(scope, name, removals);
      if (!outcome.ok) return outcome;
    }
    return changed ? DONE : this.removeUnseen(removals.leftovers(local));
  }

  private removeUnseen(commands: readonly Command[]): Promise<AgentOutcome> {
    const token = this.collaborators.tokens.agent;
    return this.link.send(commands.map((command) => ({ command, token })));
  }

  private async syncRows(scope: Scope, node: StoredName, removals: Removals): Promise<AgentOutcome> {
    const { local, tokens } = this.collaborators;
    const { tables } = this.link;
    const catalog = {
      services: present([...scope.services].map((id) => tables.services.get(node, id))),
      checks: present([...scope.checks].map((id) => registeredCheck(tables, node, id))),
    };
    const mine = {
      node: this.collaborators.node(),
      services: present([...scope.services].map((id) => local.service(id))).filter(({ id }) => !removals.has(id)),
      checks: present([...scope.checks].map((id) => local.check(id))).filter(
        ({ serviceId }) => !removals.has(serviceId),
      ),
      isOutputDelayed: (id: string) => this.delayed.has(id) && !this.dueChecks.has(id),
      tokens,
    };
    return this.link.send(planRows(mine, catalog));
  }

  private acceptTagOverrides(scope: Scope, node: StoredName): void {
    const { local } = this.collaborators;
    const ids = [...scope.services];
    const known = present(ids.map((id) => this.link.tables.services.get(node, id)));
    for (const [id, tags] of tagOverrides(present(ids.map((id) => local.service(id))), known)) {
      const record = local.service(id)!;
      local.putService({ ...record, service: { ...record.service, tags } });
    }
  }
}

const present = <T>(items: readonly (T | undefined)[]): T[] => items.filter((item) => item !== undefined);
