import { isDeepStrictEqual } from 'node:util';
import { messageOf, type AddressGuard, type Clock, type Logger } from '@tribune/platform';
import type { CheckDefinition, HealthCheck } from '@tribune/model';
import { ownChange, type StateApi } from '@tribune/protocol';
import { encodeCommand, type TxnOperation, type View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { CheckRunners, Report } from '../checks/check-runners';
import type { Probe } from '../checks/probe';
import {
  initialState,
  isOverdue,
  isStarting,
  observe,
  resumed,
  type CheckState,
  type Observation,
} from '../core/check-state';
import { isRefusal, withoutResponse } from './refusal';

/** Results that are being written. The others are written with the next run of their check. */
const WRITES_MAX = 64;

export interface ServerChecksCollaborators {
  readonly node: () => string;
  /** Creates runners that no other checks use. */
  readonly createRunners: (guard: AddressGuard, report: Report) => CheckRunners;
  /** Whether only the status is written. */
  readonly discardsOutput: () => boolean;
  readonly state: StateApi;
  readonly view: View;
  /** With which servers write what no client has asked for. */
  readonly token: () => string;
  readonly clock: Clock;
  readonly logger: Logger;
}

export interface RunningOptions {
  /** Every connection of a check passes it. */
  readonly guard: AddressGuard;
  /** A change of the output alone is written at most this often. @default never */
  readonly outputIntervalMs?: number;
  /** Whether an instance is removed when its check has failed for `DeregisterCriticalServiceAfter`. @default false */
  readonly deregisters?: boolean;
}

/** A check of the catalog that this server runs. */
export interface Assignment {
  /** Its row. With `modifyIndex` 0, the first result creates it. */
  readonly row: HealthCheck;
  readonly definition: CheckDefinition;
  /** The probe, if the definition does not describe it. `type` is its name in the metrics. */
  readonly probe?: { readonly type: string; readonly create: () => Probe };
}

interface Running {
  readonly row: HealthCheck;
  /** The row had this index at the last result. */
  seenIndex: number;
  readonly definition: CheckDefinition;
  state: CheckState;
  /** The last result that this server has found in the catalog or written to it. */
  knownStatus?: string;
  writtenAtMs: number;
  isWriting: boolean;
}

/** Runs checks that belong to no agent, and writes their results to the catalog. */
export class RunningChecks {
  private readonly running = new Map<StoredName, Running>();
  private readonly runners: CheckRunners;
  private writes = 0;

  constructor(
    private readonly options: RunningOptions,
    private readonly collaborators: ServerChecksCollaborators,
  ) {
    this.runners = collaborators.createRunners(options.guard, (key, seen) => this.report(key, seen));
  }

  get size(): number {
    return this.running.size;
  }

  /** Starts or changes the check with this key, or stops it if there is no assignment. */
  assign(key: StoredName, assignment: Assignment | undefined): void {
    const definition = assignment && { ...assignment.definition, checkId: key };
    if (isDeepStrictEqual(this.running.get(key)?.definition, definition)) return;
    if (!assignment || !definition) {
      this.runners.stop(key);
      this.running.delete(key);
      return;
    }
    const { row, probe } = assignment;
    this.running.set(key, {
      row,
      seenIndex: row.modifyIndex,
      definition,
      ...this.continuing(row, definition),
      writtenAtMs: -Infinity,
      isWriting: false,
    });
    if (probe) this.runners.startProbe(definition, probe.create(), probe.type);
    else this.runners.start(definition);
  }

  stop(): void {
    this.runners.stopAll();
    this.running.clear();
  }

  private continuing(row: HealthCheck, definition: CheckDefinition): Pick<Running, 'state' | 'knownStatus'> {
    const state = initialState(row, definition, this.collaborators.clock.monotonicMs());
    return this.hasResult(row) ? { state: resumed(state), knownStatus: row.status } : { state };
  }

  /** A server that replays its log starts a check from an old row, and learns only later of the results that have followed. */
  private catchUp(running: Running, row: HealthCheck): void {
    const isNews = row.modifyIndex !== running.seenIndex && row.status !== running.knownStatus;
    if (isNews && this.hasResult(row)) Object.assign(running, this.continuing(row, running.definition));
    running.seenIndex = row.modifyIndex;
  }

  /** Without outputs, only a critical check that was never written is certain to have none. */
  private hasResult({ output, status, createIndex, modifyIndex }: HealthCheck): boolean {
    if (output !== '') return true;
    return this.collaborators.discardsOutput() && (status !== 'critical' || modifyIndex > createIndex);
  }

  private report(key: StoredName, seen: Observation): void {
    const running = this.running.get(key);
    if (!running) return;
    const { view, clock, discardsOutput } = this.collaborators;
    const first = running.row;
    const row = view.tables.checks.get(first.node, first.checkId) ?? (first.modifyIndex === 0 ? first : undefined);
    if (!row) return;
    this.catchUp(running, row);
    const nowMs = clock.monotonicMs();
    const observation = discardsOutput() ? { ...seen, output: withoutResponse(seen.output) } : seen;
    running.state = observe(running.state, running.definition, observation, nowMs);
    if (running.isWriting || this.writes >= WRITES_MAX) return;
    const removal = this.removalOf(running, row, seen, nowMs);
    if (!removal && !this.isWorthWriting(running, row, nowMs)) return;
    const { createIndex: _created, modifyIndex: index, ...check } = row;
    const { status, output } = running.state;
    // If somebody has changed the check meanwhile, the next result is written.
    const update = { kind: 'check', verb: 'cas', check: { ...check, status, output }, index } as const;
    running.writtenAtMs = nowMs;
    running.knownStatus = status;
    void this.write(running, removal ? [update, removal] : [update]);
  }

  /** A change of the output alone is rarely worth an entry in the log, except for the first, the end of the start period, and a refusal. */
  private isWorthWriting({ state, writtenAtMs }: Running, row: HealthCheck, nowMs: number): boolean {
    if (state.status !== row.status || row.modifyIndex === 0) return true;
    if (state.output === row.output) return false;
    if (isRefusal(state.output) || isRefusal(row.output)) return true;
    const { outputIntervalMs } = this.options;
    const isDue = outputIntervalMs !== undefined && nowMs - writtenAtMs >= outputIntervalMs;
    return isDue || row.output === '' || isStarting(state.output) !== isStarting(row.output);
  }

  private removalOf(running: Running, row: HealthCheck, seen: Observation, nowMs: number): TxnOperation | undefined {
    const afterMs = running.definition.deregisterCriticalServiceAfterNs / 1e6;
    const isFailing = seen.status === 'critical' && row.status === 'critical';
    const mayRemove = this.options.deregisters && !isRefusal(seen.output);
    if (!isFailing || !mayRemove || !isOverdue(running.state, afterMs, nowMs)) return undefined;
    const service = this.collaborators.view.tables.services.get(row.node, row.serviceId);
    return service && { kind: 'service', verb: 'delete-cas', node: row.node, service, index: service.modifyIndex };
  }

  private async write(running: Running, operations: readonly TxnOperation[]): Promise<void> {
    const { state, token, node, logger } = this.collaborators;
    const origin = ownChange(node(), operations.length > 1 ? 'critical for too long' : 'check by a server');
    this.writes++;
    running.isWriting = true;
    try {
      await state.propose(encodeCommand({ type: 'txn', operations }), token(), origin);
    } catch (thrown) {
      logger.debug('the result of a check was not written', { check: running.row.checkId, error: messageOf(thrown) });
    } finally {
      this.writes--;
      running.isWriting = false;
    }
  }
}
