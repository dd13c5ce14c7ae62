import { Inject, Injectable } from '@nestjs/common';
import { enforceKeyWrite, type AccessControl } from '@tribune/acl';
import { quoteGo } from '@tribune/http-api';
import { isRecordKey } from '@tribune/model';
import type { Caller } from '@tribune/pipeline';
import { badRequest } from '@tribune/platform/http-error';
import { Fence, StateError, Writes } from '@tribune/replica';
import { frozenTables } from '@tribune/state-store';
import type { RowSubject } from '../../../../core/history/past-table';
import { RestoreTarget, type RestoreAim } from '../../history/restore-target';
import { QueryRun, type QueryResources } from '../../../../core/queries/query-run';
import { ACCESS, QUERY_RESOURCES } from '../../../../wiring/tokens';
import { operationCodeOf } from '../operation-code';
import { KeyChanges } from '../changes/key-changes';
import { CHANGE_TOPICS, needingApproval } from '../changes/key-state';
import { KeyHistory } from '../../../../core/kv/key-history';
import { lastWriteOf, refusingEarly, restoreCommand } from './restore-command';
import { RestorePlan, type KeptKey, type RestoreStep } from './restore-plan';
import { proposeRestore } from './restore-proposals';

export interface RestoreRequest extends RowSubject {
  readonly aim: RestoreAim;
  /** Also keys that a session holds. */
  readonly includesLocked: boolean;
  /** Only says what would be written. */
  readonly isDryRun: boolean;
  /**
   * Of one key: its `modifyIndex`, 0 if it does not exist. Of a prefix: a revision after which nothing may have changed below it,
   * such as that of a dry run.
   */
  readonly cas?: number;
}

export interface Restored {
  readonly changes: readonly RestoreStep[];
  readonly kept: readonly KeptKey[];
  /** Of the transaction; if nothing was written, of the state that was read. */
  readonly revision: number;
  /** The keys are what they were right after this one. */
  readonly restoredTo: number;
}

type Attempt = 'conflict' | 'casMismatch' | Omit<Restored, 'restoredTo'>;

/** An attempt fails only if one of the keys is written at the same time. */
const ATTEMPTS_MAX = 20;

/** Brings keys back to what they were, in one transaction. */
@Injectable()
export class KeyRestore {
  constructor(
    private readonly history: KeyHistory,
    private readonly fence: Fence,
    private readonly writes: Writes,
    private readonly keyChanges: KeyChanges,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
    @Inject(ACCESS) private readonly access: Pick<AccessControl, 'isEnabled'>,
  ) {}

  /** Undefined if the condition `cas` does not hold. */
  async run(request: RestoreRequest, caller: Caller, signal: AbortSignal): Promise<Restored | undefined> {
    await requireWrite(request, caller);
    const reader = { token: caller.token, signal };
    const target = await RestoreTarget.find(this.history, request, request.aim, reader, refusingEarly(request.name));
    const { cas, isPrefix, name } = request;
    if (isPrefix && cas !== undefined && target.lastChange > cas) return undefined;
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const result = await this.attempt(request, target, caller, signal);
      if (result === 'casMismatch') return undefined;
      if (result !== 'conflict') return { ...result, restoredTo: target.revision };
    }
    throw new StateError({ code: 'OVERLOADED' }, `${quoteGo(name)} is being written all the time`);
  }

  private async attempt(
    request: RestoreRequest,
    target: RestoreTarget<'kv'>,
    caller: Caller,
    signal: AbortSignal,
  ): Promise<Attempt> {
    const { fence, writes, resources } = this;
    const { name, isPrefix, cas } = request;
    const topics = [{ kind: 'kvPrefix', prefix: name }, ...CHANGE_TOPICS] as const;
    const { revision, value: tables } = await fence.read(topics, false, frozenTables);
    if (!isPrefix && cas !== undefined && cas !== (tables.kv.get(name)?.modifyIndex ?? 0)) return 'casMismatch';
    const plan = new RestorePlan(tables, request.includesLocked);
    const run = new QueryRun(resources, () => !signal.aborted);
    // An existing record stays as it is, because an earlier version of it would have no authority.
    const rows = [...target.rows].filter(([key]) => !isPrefix || !isRecordKey(key) || !tables.kv.get(key));
    let lastWrite = 0;
    await run.each(rows, ([key, past]) => {
      plan.add(key, past);
      lastWrite = Math.max(lastWrite, lastWriteOf(tables, key));
    });
    if (isPrefix && cas !== undefined && lastWrite > cas) return 'casMismatch';
    const { changes, kept } = plan;
    const command = restoreCommand(name, plan);
    if (request.isDryRun || changes.length === 0) return { changes, kept, revision };
    const guarded = this.access.isEnabled ? needingApproval(tables, changes) : [];
    if (guarded.length > 0) return proposeRestore(guarded, tables, this.keyChanges, caller);
    const written = await writes.commit(command, target.by(caller));
    const { outcome } = written;
    const errors = outcome.kind === 'txn' ? outcome.errors : [];
    if (errors.length === 0) return { changes, kept, revision: written.revision };
    const refusal = errors.find((error) => operationCodeOf(error) !== 'changed');
    if (refusal) throw badRequest(refusal.what);
    return 'conflict';
  }
}

/** Who may delete all keys below a prefix may also restore them. */
async function requireWrite({ name, isPrefix }: RowSubject, caller: Caller): Promise<void> {
  enforceKeyWrite(await caller.grant(), { verb: isPrefix ? 'delete-tree' : 'set', key: name });
}
