import { isDeepStrictEqual } from 'node:util';
import type { AddressGuard } from '@tribune/platform';
import type { CheckDefinition, HealthCheck } from '@tribune/model';
import type { TxnOperation, View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { CheckLog } from '../checks/check-log';
import { runsAlike, type CheckRunners, type Report } from '../checks/check-runners';
import type { Probe } from '../checks/probe';
import {
  initialState,
  isOverdue,
  isRetriedSooner,
  isStarting,
  observe,
  redefined,
  type CheckState,
  type Observation,
} from '../core/check-state';
import { paceAfterWrite, reasonDelayMs, type ReasonPace } from '../core/reason-pace';
import { isRefusal, withoutResponse } from './refusal';
import { ResultWriter, type ResultWriterCollaborators } from './result-writer';

export interface ServerChecksCollaborators extends ResultWriterCollaborators {
  /** Creates runners that no other checks use. */
  readonly createRunners: (guard: AddressGuard, report: Report) => CheckRunners;
  /** Whether only the status is written. */
  readonly discardsOutput: () => boolean;
  readonly view: View;
}

export interface RunningOptions {
  /** Every connection of a check passes it. */
  readonly guard: AddressGuard;
  /** A new output of a passing check is written at most this often. @default never */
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
  /** The row had this status when it was last read. */
  rowStatus: string;
  definition: CheckDefinition;
  state: CheckState;
  /** The last result that this server has found in the catalog or written to it. */
  knownStatus?: string;
  /** The result of this server's last run, unless the catalog has a later one. */
  seen?: Observation | undefined;
  writtenAtMs: number;
  pace?: ReasonPace | undefined;
}

/** Runs checks that belong to no agent, and writes their results to the catalog. */
export class RunningChecks {
  private readonly running = new Map<StoredName, Running>();
  private readonly runners: CheckRunners;
  private readonly writer: ResultWriter;
  private readonly log: CheckLog;

  constructor(
    private readonly options: RunningOptions,
    private readonly collaborators: ServerChecksCollaborators,
  ) {
    this.runners = collaborators.createRunners(options.guard, (key, seen) => this.report(key, seen));
    this.writer = new ResultWriter(collaborators, (key) => this.missing(key));
    this.log = new CheckLog(collaborators.logger, collaborators.clock);
  }

  get size(): number {
    return this.running.size;
  }

  /** Starts or changes the check with this key, or stops it if there is no assignment. */
  assign(key: StoredName, assignment: Assignment | undefined): void {
    if (!assignment) return this.end(key);
    const { row, probe } = assignment;
    // A check that was removed and registered again since the last review is a new one.
    if ((this.running.get(key)?.row ?? row).createIndex !== row.createIndex) this.end(key);
    const definition = { ...assignment.definition, checkId: key };
    const before = this.running.get(key);
    // A registration can have overwritten the result.
    if (before && isDeepStrictEqual(before.definition, definition)) return this.writer.review(key);
    if (before && !probe) this.edit(before, definition);
    else
      this.running.set(key, {
        ...{ row, rowStatus: row.status, definition, writtenAtMs: -Infinity },
        ...this.continuing(row, definition),
      });
    if (probe) this.runners.startProbe(definition, probe.create(), probe.type);
    else this.runners.start(definition);
  }

  private end(key: StoredName): void {
    this.runners.stop(key);
    this.running.delete(key);
    this.log.forget(key);
  }

  private edit(running: Running, definition: CheckDefinition): void {
    if (!runsAlike(running.definition, definition)) {
      running.state = redefined(running.state, definition, this.collaborators.clock.monotonicMs());
      running.seen = undefined;
    }
    running.definition = definition;
  }

  stop(): void {
    this.runners.stopAll();
    this.running.clear();
    this.writer.stop();
  }

  private continuing(row: HealthCheck, definition: CheckDefinition): Pick<Running, 'state' | 'knownStatus' | 'seen'> {
    const state = initialState(row, definition, this.collaborators.clock.monotonicMs());
    return this.hasResult(row) ? { state, knownStatus: row.status, seen: undefined } : { state };
  }

  /** A server that replays its log starts a check from an old row, and learns only later of the results that have followed. */
  private catchUp(running: Running, row: HealthCheck): void {
    const { knownStatus, rowStatus } = running;
    const isNews = knownStatus === undefined || (row.status !== rowStatus && row.status !== knownStatus);
    if (isNews && this.hasResult(row)) Object.assign(running, this.continuing(row, running.definition));
    running.rowStatus = row.status;
  }

  /** Without outputs, only a critical check that was never written is certain to have none. */
  private hasResult({ output, status, createIndex, modifyIndex }: HealthCheck): boolean {
    if (output !== '') return true;
    return this.collaborators.discardsOutput() && (status !== 'critical' || modifyIndex > createIndex);
  }

  private rowOf({ row }: Running): HealthCheck | undefined {
    return (
      this.collaborators.view.tables.checks.get(row.node, row.checkId) ?? (row.modifyIndex === 0 ? row : undefined)
    );
  }

  private report(key: StoredName, seen: Observation): boolean {
    const running = this.running.get(key);
    const row = running && this.rowOf(running);
    if (!row) return false;
    const { clock, discardsOutput } = this.collaborators;
    this.catchUp(running, row);
    const before = running.state.status;
    const observation = discardsOutput() ? { ...seen, output: withoutResponse(seen.output) } : seen;
    running.state = observe(running.state, running.definition, observation, clock.monotonicMs());
    running.seen = seen;
    this.log.note(key, { seen, before, after: running.state.status }, { node: row.node, check: row.checkId });
    this.writer.review(key);
    return isRetriedSooner(running.state);
  }

  /** Returns the operations that bring the catalog up to date, and notes them as written. */
  private missing(key: StoredName): readonly TxnOperation[] {
    const running = this.running.get(key);
    const row = running && this.rowOf(running);
    if (!row) return [];
    this.catchUp(running, row);
    if (!running.seen) return [];
    const nowMs = this.collaborators.clock.monotonicMs();
    const removal = this.removalOf(running, row, running.seen, nowMs);
    if (!removal && !this.isWorthWriting(running, row, nowMs)) return [];
    const { createIndex: _created, modifyIndex: index, ...check } = row;
    const { status, output } = running.state;
    const update = { kind: 'check', verb: 'cas', check: { ...check, status, output }, index } as const;
    running.writtenAtMs = nowMs;
    running.pace = status === row.status ? paceAfterWrite(running.pace, nowMs) : undefined;
    running.knownStatus = status;
    return removal ? [update, removal] : [update];
  }

  /** A new output of a passing check is rarely worth an entry in the log, except for the first, and the end of the start period. */
  private isWorthWriting({ state, writtenAtMs, pace }: Running, row: HealthCheck, nowMs: number): boolean {
    if (state.status !== row.status || row.modifyIndex === 0) return true;
    if (state.output === row.output) return false;
    if (isRefusal(state.output) || isRefusal(row.output)) return true;
    if (state.status !== 'passing' && reasonDelayMs(pace, nowMs) === 0) return true;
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
}
