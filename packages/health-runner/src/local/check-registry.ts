import { isDeepStrictEqual } from 'node:util';
import { messageOf, type Clock, type Logger } from '@tribune/platform';
import { EMPTY_CHECK_DEFINITION, type CheckDefinition } from '@tribune/model';
import type { AgentOutcome } from '@tribune/protocol';
import { localName, NO_NAME, type StoredName } from '@tribune/tenancy';
import type { AliasWatcher } from '../checks/alias/alias-watcher';
import { CheckLog } from '../checks/check-log';
import { runsAlike, type CheckRunners } from '../checks/check-runners';
import { kindOf } from '../checks/probe-of';
import {
  initialState,
  isRetriedSooner,
  NO_THRESHOLDS,
  observe,
  publish,
  redefined,
  type CheckState,
  type Observation,
} from '../core/check-state';
import type { AgentStore } from '../persistence/agent-store';
import type { PortRange } from '../options';
import { ExposedChecks } from './exposed-checks';
import type { KnownResult, LastResults } from './last-results';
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
}

/** Adds and removes checks, with their runners and files. */
export class CheckRegistry {
  private readonly exposed: ExposedChecks;
  private readonly log: CheckLog;
  /** While the agent starts, this has what is left of each TTL. */
  private pausedTtls: Map<StoredName, number | undefined> | undefined;

  constructor(private readonly collaborators: CheckRegistryCollaborators) {
    this.exposed = new ExposedChecks(collaborators.exposePorts);
    this.log = new CheckLog(collaborators.logger, collaborators.clock);
  }

  /**
   * `definition` has an id and a name; its service, if any, is registered. A check that exists keeps its state, so the definition's
   * status only counts for a new one.
   */
  add(definition: CheckDefinition, origin: CheckOrigin): void {
    const { local, aliases, runners, results, exposingProxy } = this.collaborators;
    const before = local.check(definition.checkId);
    const known = before ? undefined : results.of(definition);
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
      state: before?.definition
        ? this.stateAfterEdit(before.state, before.definition, definition)
        : this.firstState(definition, known),
      exposedPort: route.exposedPort,
      fromFile: origin.fromFile,
      isPartOfService: origin.isPartOfService,
    };
    local.putCheck(record);
    if (record.type === 'alias') {
      runners.stop(record.id);
      return aliases.add(record.id, { node: definition.aliasNode, serviceId: definition.aliasService });
    }
    aliases.remove(record.id);
    if (record.type !== 'ttl') return runners.start(route.definition, known?.dueInMs);
    if (this.pausedTtls) return void this.pausedTtls.set(record.id, this.pausedTtls.get(record.id) ?? known?.dueInMs);
    if (!origin.fromFile) runners.ttl(record.id)?.renew();
    runners.startTtl(definition, record.state.output);
  }

  /** The TTLs of the checks that are added from now on do not run, because no heartbeat can arrive yet. */
  pauseTtls(): void {
    this.pausedTtls = new Map();
  }

  /** Starts the paused TTLs at once, and resolves when their new deadlines are stored. */
  async resumeTtls(): Promise<void> {
    const { local, runners } = this.collaborators;
    const paused = [...(this.pausedTtls ?? [])];
    this.pausedTtls = undefined;
    for (const [id, leftMs] of paused) {
      const record = local.check(id);
      if (record?.type === 'ttl') runners.startTtl(record.definition!, record.state.output, leftMs);
    }
    for (const [id] of paused) await this.storeDeadline(id);
  }

  /**
   * Stores the deadline that a registration, a reload or a restart has given a TTL. That of a critical check matters only if it has
   * passed, because the file may have a later one.
   */
  async storeDeadline(checkId: string): Promise<void> {
    const { local, runners, store, logger } = this.collaborators;
    const [ttl, state] = [runners.ttl(checkId), local.check(checkId)?.state];
    if (!ttl || !state) return;
    const output = state.status === 'critical' ? ttl.outputBeforeExpiry : state.output;
    if (output === undefined) return;
    await store.ttls
      .put(checkId, { status: state.status, output, expiresAtMs: ttl.expiresAtMs }, { durable: false })
      .catch((thrown: unknown) => logger.warn('could not update a file', { check: checkId, error: messageOf(thrown) }));
  }

  /** After a change of the proxy that passes on the checks of a service, or does so no longer. */
  reroute(serviceId: StoredName): void {
    const { local, runners, exposingProxy } = this.collaborators;
    for (const record of local.checksOf(serviceId)) {
      if (!record.definition) continue;
      const { exposedPort, definition } = this.exposed.route(record.definition, exposingProxy(serviceId));
      if (exposedPort === record.exposedPort) continue;
      local.putCheck({ ...record, exposedPort });
      runners.start(definition);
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
    const { local, runners, aliases, store } = this.collaborators;
    this.log.forget(checkId);
    runners.stop(checkId);
    aliases.remove(checkId);
    local.removeCheck(checkId);
    this.exposed.release(checkId);
    await Promise.all([store.checks.remove(checkId), store.ttls.remove(checkId)]);
  }

  /** Takes the result of a runner, and returns whether it should retry sooner. Late results of removed checks are ignored. */
  report(checkId: string, seen: Observation, direct: boolean): boolean {
    const { local, results, discardOutput } = this.collaborators;
    const record = local.check(checkId);
    if (!record?.definition) return false;
    const before = record.state;
    const observation = discardOutput() ? { ...seen, output: '' } : seen;
    const state = direct
      ? publish(before, observation, this.nowMs)
      : observe(before, record.definition, observation, this.nowMs);
    if (state === before) return false;
    local.putCheck({ ...record, state });
    if (state.successes !== before.successes || state.failures !== before.failures) results.saveSoon();
    // An alias begins as critical like its target, which has a line of its own.
    if (record.type !== 'alias' || state.status !== before.status)
      this.log.note(checkId, { seen, before: before.status, after: state.status });
    return isRetriedSooner(state);
  }

  async updateTtl(checkId: string, status: string, output: string): Promise<AgentOutcome> {
    const { local, runners, store } = this.collaborators;
    const ttl = runners.ttl(checkId);
    const record = local.check(checkId);
    if (!record) return notFound(unknownCheck(checkId));
    if (!ttl) return failed(`CheckID ${JSON.stringify(localName(checkId))} does not have associated TTL`);
    const isRenewal = record.state.status === status;
    const stored = { ...ttl.set(status, output), expiresAtMs: ttl.expiresAtMs };
    // Not synced to disk: after a crash the check is critical until its next update. Only a new status is worth a wait.
    if (isRenewal) store.ttls.putSoon(checkId, stored);
    else await store.ttls.put(checkId, stored, { durable: false });
    return DONE;
  }

  private stateAfterEdit(state: CheckState, former: CheckDefinition, definition: CheckDefinition): CheckState {
    return runsAlike(former, definition) ? state : redefined(state, definition, this.nowMs);
  }

  private firstState(definition: CheckDefinition, known: KnownResult | undefined): CheckState {
    if (!known) return initialState({ status: definition.status || 'critical', output: '' }, definition, this.nowMs);
    const state = initialState(known, definition, this.nowMs, known.hasSucceeded !== false || known.output !== '');
    const { successes = 0, failures = 0, hasSucceeded = state.hasSucceeded } = known;
    return { ...state, successes, failures, hasSucceeded };
  }

  private get nowMs(): number {
    return this.collaborators.clock.monotonicMs();
  }
}

/** A stored definition lacks the members that are undefined. */
export const isSame = (a: CheckDefinition | undefined, b: CheckDefinition): boolean =>
  a !== undefined && isDeepStrictEqual({ ...EMPTY_CHECK_DEFINITION, ...a }, { ...EMPTY_CHECK_DEFINITION, ...b });
