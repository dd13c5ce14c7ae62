import { messageOf, type Clock, type Logger, type Random, type Timer } from '@tribune/platform';
import type { View } from '@tribune/state-store';
import type { HealthCheck } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { checkRow, type LocalCheckRecord } from '../../local/local-records';
import type { LocalChange, LocalState } from '../../local/local-state';
import { critical } from '../probe';
import type { Report } from '../check-runners';
import { aliasStatus, type AliasTarget } from './alias-status';
import { Pace } from './pace';
import { TokenViews, type ViewOfToken } from './token-views';

export interface AliasWatcherCollaborators {
  readonly local: LocalState;
  /** The rows as servers have changed them. */
  readonly adopt: (checks: readonly HealthCheck[]) => readonly HealthCheck[];
  readonly view: View;
  readonly viewOfToken: ViewOfToken;
  readonly tokenOf: (checkId: string) => string;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly report: Report;
}

/** Delay before a node that could not be read is requested again. */
const RETRY_MS = 5_000;

/**
 * Keeps alias checks equal to their targets: for services of this agent through the local state, for those of other
 * nodes through the node's rows in the catalog.
 */
export class AliasWatcher {
  private readonly aliases = new Map<StoredName, AliasTarget>();
  /** The aliases of this node, by the service that they follow. */
  private readonly followers = new Map<string, Set<StoredName>>();
  private readonly releases = new Map<string, () => void>();
  /** Of aliases of other nodes. */
  private readonly paces = new Map<string, Pace>();
  /** Services whose aliases must be evaluated; '' (the node) includes all. */
  private readonly pending = new Set<string>();
  private readonly views: TokenViews;

  constructor(
    private readonly nodeName: StoredName,
    private readonly collaborators: AliasWatcherCollaborators,
  ) {
    this.views = new TokenViews(collaborators.viewOfToken, (checkId, reason) => this.fail(checkId, reason));
    collaborators.local.follow((change) => this.handleChange(change));
  }

  add(checkId: StoredName, target: AliasTarget): void {
    this.remove(checkId);
    this.aliases.set(checkId, target);
    if (this.isRemote(target)) {
      this.paces.set(checkId, new Pace(this.collaborators.random));
      void this.watchRemote(checkId, target);
    } else {
      this.followers.set(target.serviceId, (this.followers.get(target.serviceId) ?? new Set()).add(checkId));
      this.scheduleEvaluation(target.serviceId);
    }
  }

  remove(checkId: StoredName): void {
    const serviceId = this.aliases.get(checkId)?.serviceId;
    if (serviceId === undefined) return;
    this.followers.get(serviceId)?.delete(checkId);
    if (this.followers.get(serviceId)?.size === 0) this.followers.delete(serviceId);
    this.aliases.delete(checkId);
    this.paces.delete(checkId);
    this.releases.get(checkId)?.();
    this.releases.delete(checkId);
    this.views.release(checkId);
  }

  /** The agent's tokens may have changed, which checks without their own use. */
  reread(): void {
    for (const [checkId, target] of this.aliases) if (this.isRemote(target)) void this.watchRemote(checkId, target);
  }

  stop(): void {
    for (const id of [...this.aliases.keys()]) this.remove(id);
  }

  private isRemote({ node }: AliasTarget): boolean {
    return node !== '' && node !== this.nodeName;
  }

  private handleChange(change: LocalChange): void {
    if (this.aliases.size === 0) return;
    if (change.kind === 'overrides') this.scheduleEvaluation('');
    else this.scheduleEvaluation(change.kind === 'service' ? change.id : change.serviceId);
  }

  /** One evaluation for all changes of a turn. An alias of an alias follows in the next turns. */
  private scheduleEvaluation(serviceId: string): void {
    this.pending.add(serviceId);
    if (this.pending.size > 1) return;
    queueMicrotask(() => {
      const services = [...(this.pending.has('') ? this.followers.keys() : this.pending)];
      this.pending.clear();
      for (const service of services)
        for (const checkId of this.followers.get(service) ?? [])
          this.evaluateLocal(checkId, this.aliases.get(checkId)!);
    });
  }

  private evaluateLocal(checkId: StoredName, target: AliasTarget): void {
    const { local, adopt, report } = this.collaborators;
    const own = this.checksOf(target)
      .filter(({ id }) => id !== checkId && !this.leadsTo(id, checkId))
      .map((record) => checkRow(record, this.nodeName));
    // Those of other services do not count.
    const rows = adopt(own);
    const exists = target.serviceId === '' || local.service(target.serviceId) !== undefined;
    report(checkId, aliasStatus(target, rows, exists), true);
  }

  private checksOf({ serviceId }: AliasTarget): readonly LocalCheckRecord[] {
    const { local } = this.collaborators;
    return [...(serviceId === '' ? [] : local.checksOf(serviceId)), ...local.checksOf('')];
  }

  /**
   * Whether an alias has the status of `checkId`, directly or by way of other aliases. An alias ignores those that have its own
   * status: they would keep each other critical, and change each other's output without end.
   */
  private leadsTo(aliasId: StoredName, checkId: string): boolean {
    const seen = new Set([aliasId]);
    for (const id of seen) {
      const target = this.aliases.get(id);
      if (!target || this.isRemote(target)) continue;
      for (const { id: next } of this.checksOf(target)) {
        if (next === checkId) return true;
        seen.add(next);
      }
    }
    return false;
  }

  private async watchRemote(checkId: StoredName, target: AliasTarget): Promise<void> {
    const view = this.views.use(checkId, this.collaborators.tokenOf(checkId)) ?? this.collaborators.view;
    let isCurrent = true;
    this.releases.get(checkId)?.();
    this.releases.set(checkId, () => (isCurrent = false));
    try {
      await view.withTopics([{ kind: 'node', node: target.node }], () => {
        if (isCurrent) this.evaluateRemote(checkId, target, view);
      });
    } catch (thrown) {
      if (isCurrent) this.fail(checkId, messageOf(thrown));
    }
  }

  private fail(checkId: StoredName, reason: string): void {
    const { logger, report } = this.collaborators;
    const target = this.aliases.get(checkId)!;
    this.releases.get(checkId)?.();
    this.views.release(checkId);
    logger.warn('aliased node cannot be read', { check: checkId, node: target.node, error: reason });
    report(checkId, critical(`Failure checking aliased node or service: ${reason}`), true);
    this.readLater(checkId, target, RETRY_MS);
  }

  private evaluateRemote(checkId: StoredName, target: AliasTarget, view: View): void {
    const { report, clock, logger } = this.collaborators;
    const { node, serviceId } = target;
    if (!view.tables.nodes.get(node))
      logger.warn("aliased node does not exist, or the check's token may not read it", { check: checkId, node });
    const exists = serviceId === '' || view.tables.services.get(node, serviceId) !== undefined;
    const observed = aliasStatus(target, view.tables.checks.onNode(node), exists);
    const restMs = this.paces.get(checkId)!.take(observed.status, clock.monotonicMs());
    if (restMs > 0) return this.readLater(checkId, target, restMs);
    this.releases.set(
      checkId,
      view.park([`node/${node}`], () => void this.watchRemote(checkId, target)),
    );
    report(checkId, observed, true);
  }

  private readLater(checkId: StoredName, target: AliasTarget, delayMs: number): void {
    const timer: Timer = this.collaborators.clock.setTimer(delayMs, () => void this.watchRemote(checkId, target));
    this.releases.set(checkId, () => timer.cancel());
  }
}
