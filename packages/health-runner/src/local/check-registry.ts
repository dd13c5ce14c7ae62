import { isDeepStrictEqual } from 'node:util';
import type { Clock, Logger } from '@tribune/platform';
import { EMPTY_CHECK_DEFINITION, type CheckDefinition } from '@tribune/model';
import type { AgentOutcome } from '@tribune/protocol';
import { localName, NO_NAME, type StoredName } from '@tribune/tenancy';
import type { AliasWatcher } from '../checks/alias/alias-watcher';
import type { CheckRunners } from '../checks/check-runners';
import { kindOf } from '../checks/probe-of';
import {
  initialState,
  NO_THRESHOLDS,
  observe,
  publish,
  resumed,
  type CheckState,
  type Observation,
} from '../core/check-state';
import type { AgentStore, StoredTtl } from '../persistence/agent-store';
import type { PortRange } from '../options';
import { ExposedChecks } from './exposed-checks';
import type { LastResults } from './last-results';
import type { LocalCheckRecord, LocalServiceRecord } from './local-records';
import type { LocalState } from './local-state';
import { DONE, failed, notFound, unknownCheck } from './outcomes';

export interface CheckRegistryCollaborators {
  readonly local: LocalState;
  readonly runners: CheckRunners;
  readonly aliases: AliasWatcher;
  readonly store: AgentStore;
  readonly results: LastResults;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly discardOutput: () => boolean;
  /** For checks that go through proxies. */
  readonly exposePorts: PortRange;
  /** The proxy through which the checks of a service go. */
  readonly exposingProxy: (serviceId: StoredName) => LocalServiceRecord | undefined;
}

/** A check that is not run. */
export type FixedCheck = Omit<
  LocalCheckRecord,
  'definition' | 'state' | 'exposedPort' | 'fromFile' | 'isPartOfService'
>;

export interface CheckOrigin {
  readonly fromFile: boolean;
  readonly isPartOfService: boolean;
  /** Keeps the status of a check that is registered again (with its service), instead of its initial status. */
  readonly keepState: boolean;
}

/** Adds and removes checks, with their runners and files. */
export class CheckRegistry {
  /** The last updates of TTL checks before this agent started. */
  private storedTtls = new Map<string, StoredTtl>();

  private readonly exposed: ExposedChecks;

  constructor(private readonly collaborators: CheckRegistryCollaborators) {
    this.exposed = new ExposedChecks(collaborators.exposePorts);
  }

  /** Stored TTLs last longer by `restartMs`. */
  async load(restartMs: number): Promise<void> {
    const stored = [...(await this.collaborators.store.ttls.load())];
    this.storedTtls = new Map(stored.map(([id, ttl]) => [id, { ...ttl, expiresAtMs: ttl.expiresAtMs + restartMs }]));
    await this.collaborators.results.load();
  }

  /** `definition` has an id and a name; its service, if any, is registered. */
  add(definition: CheckDefinition, origin: CheckOrigin): void {
    const { local, aliases, runners, results, exposingProxy } = this.collaborators;
    const before = local.check(definition.checkId);
    const owner = local.service(definition.serviceId);
    const service = owner?.service;
    const route = this.exposed.route(definition, exposingProxy(definition.serviceId));
    const record: LocalCheckRecord = {
      id: definition.checkId,
      definition: isSame(before?.definition, definition) ? before!.definition : definition,
      name: definition.name,
      notes: definition.notes,
      serviceId: definition.serviceId,
      serviceName: service?.service ?? NO_NAME,
      serviceTags: service?.tags ?? null,
      type: kindOf(definition),
      token: definition.token || (origin.isPartOfService ? (owner?.token ?? '') : ''),
      state: this.startingState(definition, origin.keepState ? before : undefined),
      exposedPort: route.exposedPort,
      fromFile: origin.fromFile,
      isPartOfService: origin.isPartOfService,
    };
    local.putCheck(record);
    if (record.type === 'alias') {
      runners.stop(record.id);
      aliases.add(record.id, { node: definition.aliasNode, serviceId: definition.aliasService });
    } else if (!before || !isSameRun(before, record) || record.type === 'ttl' || !origin.keepState) {
      aliases.remove(record.id);
      const known = before ? undefined : results.of(definition);
      runners.start(route.definition, record.state.output, known?.withinMs);
    }
  }

  /** After a change of the proxy that passes on the checks of a service, or does so no longer. */
  reroute(serviceId: StoredName): void {
    const { local, runners, exposingProxy } = this.collaborators;
    for (const record of local.checksOf(serviceId)) {
      if (!record.definition) continue;
      const { exposedPort, definition } = this.exposed.route(record.definition, exposingProxy(serviceId));
      if (exposedPort === record.exposedPort) continue;
      local.putCheck({ ...record, exposedPort });
      runners.start(definition, record.state.output);
    }
  }

  /** A check that is not run (maintenance). */
  addFixed(record: FixedCheck): void {
    const state = initialState({ status: 'critical', output: '' }, NO_THRESHOLDS, this.nowMs);
    this.collaborators.local.putCheck({
      ...record,
      definition: undefined,
      state,
      exposedPort: 0,
      fromFile: false,
      isPartOfService: false,
    });
  }

  async remove(checkId: StoredName): Promise<void> {
    const { local, runners, aliases, store, results } = this.collaborators;
    // A later check with this ID is a new one, and must not begin with a status from before the agent's start.
    this.storedTtls.delete(checkId);
    results.forget(checkId);
    runners.stop(checkId);
    aliases.remove(checkId);
    local.removeCheck(checkId);
    this.exposed.release(checkId);
    await Promise.all([store.checks.remove(checkId), store.ttls.remove(checkId)]);
  }

  /** The result of a runner. Late results of removed checks are ignored. */
  report(checkId: string, seen: Observation, direct: boolean): void {
    const { local, discardOutput } = this.collaborators;
    const record = local.check(checkId);
    if (!record?.definition) return;
    const observation = discardOutput() ? { ...seen, output: '' } : seen;
    const state = direct
      ? publish(record.state, observation, this.nowMs)
      : observe(record.state, record.definition, observation, this.nowMs);
    local.putCheck({ ...record, state });
    if (state.status !== record.state.status) this.logStatus(checkId, state.status);
  }

  private logStatus(check: string, status: string): void {
    const { logger } = this.collaborators;
    if (status === 'passing') logger.info('Check is now passing', { check });
    else logger.warn(status === 'critical' ? 'Check is now critical' : 'Check is now warning', { check });
  }

  async updateTtl(checkId: string, status: string, output: string): Promise<AgentOutcome> {
    const { local, runners, store, clock } = this.collaborators;
    const ttl = runners.ttl(checkId);
    const record = local.check(checkId);
    if (!record) return notFound(unknownCheck(checkId));
    const { definition } = record;
    if (!ttl || !definition)
      return failed(`CheckID ${JSON.stringify(localName(checkId))} does not have associated TTL`);
    const isRenewal = record.state.status === status;
    const stored = { ...ttl.set(status, output), expiresAtMs: clock.wallMs() + definition.ttlNs / 1e6 };
    // Not synced to disk: after a crash the check is critical until its next update. Only a new status is worth a wait.
    if (isRenewal) store.ttls.putSoon(checkId, stored);
    else await store.ttls.put(checkId, stored, { durable: false });
    return DONE;
  }

  private startingState(definition: CheckDefinition, before: LocalCheckRecord | undefined): CheckState {
    if (before && isSame(before.definition, definition)) return before.state;
    if (before) {
      const fresh = initialState(before.state, definition, this.nowMs, before.state.startsUntilMs === undefined);
      if (fresh.startsUntilMs !== undefined) return fresh;
      return { ...fresh, criticalSinceMs: before.state.criticalSinceMs };
    }
    const stored = definition.ttlNs > 0 ? this.storedTtls.get(definition.checkId) : undefined;
    const isFresh = stored !== undefined && stored.expiresAtMs > this.collaborators.clock.wallMs();
    const last = isFresh ? stored : this.collaborators.results.of(definition)?.result;
    const start = last ?? { status: definition.status || 'critical', output: '' };
    const state = initialState(start, definition, this.nowMs, last !== undefined);
    return last && (last.output || this.collaborators.discardOutput()) ? resumed(state) : state;
  }

  private get nowMs(): number {
    return this.collaborators.clock.monotonicMs();
  }
}

/** A stored definition lacks the members that are undefined. */
export const isSame = (a: CheckDefinition | undefined, b: CheckDefinition): boolean =>
  a !== undefined && isDeepStrictEqual({ ...EMPTY_CHECK_DEFINITION, ...a }, { ...EMPTY_CHECK_DEFINITION, ...b });

const isSameRun = (a: LocalCheckRecord, b: LocalCheckRecord): boolean =>
  a.definition === b.definition && a.exposedPort === b.exposedPort;
