import { Inject, Injectable } from '@nestjs/common';
import { denied, enforce } from '@tribune/acl';
import { quoteGo } from '@tribune/http-api';
import { Fence, StateError, Writes, type Requester } from '@tribune/replica';
import { frozenTables } from '@tribune/state-store';
import type { Caller } from '../../../http/caller';
import type { RowSubject } from '../../history/past-table';
import { RestoreTarget, type RestoreAim } from '../../history/restore-target';
import { QueryRun, type QueryResources } from '../../../http/queries/query-run';
import { QUERY_RESOURCES } from '../../../http/tokens';
import { KeyHistory } from '../history/key-history';
import { restoreCommand } from './restore-command';
import { RestorePlan, type KeptKey, type KeyChange } from './restore-plan';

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
  readonly changes: readonly KeyChange[];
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
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
  ) {}

  /** Undefined if the condition `cas` does not hold. */
  async run(request: RestoreRequest, caller: Caller, signal: AbortSignal): Promise<Restored | undefined> {
    await requireWrite(request, caller);
    const reader = { token: caller.token, signal };
    const target = await RestoreTarget.find(this.history, request, request.aim, reader);
    const { cas, isPrefix, name } = request;
    if (isPrefix && cas !== undefined && target.lastChange > cas) return undefined;
    const by = target.by(caller);
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const result = await this.attempt(request, target, by, signal);
      if (result === 'casMismatch') return undefined;
      if (result !== 'conflict') return { ...result, restoredTo: target.revision };
    }
    throw new StateError({ code: 'OVERLOADED' }, `${quoteGo(name)} is being written all the time`);
  }

  private async attempt(
    request: RestoreRequest,
    target: RestoreTarget<'kv'>,
    by: Requester,
    signal: AbortSignal,
  ): Promise<Attempt> {
    const { fence, writes, resources } = this;
    const { name, isPrefix, cas } = request;
    const topics = [{ kind: 'kvPrefix', prefix: name }] as const;
    const { revision, value: tables } = await fence.read(topics, false, frozenTables);
    if (!isPrefix && cas !== undefined && cas !== (tables.kv.get(name)?.modifyIndex ?? 0)) return 'casMismatch';
    const plan = new RestorePlan(tables, request.includesLocked);
    const run = new QueryRun(resources, () => !signal.aborted);
    await run.each([...target.rows], ([key, past]) => plan.add(key, past));
    const { changes, kept } = plan;
    const command = restoreCommand(name, plan);
    if (request.isDryRun || changes.length === 0) return { changes, kept, revision };
    const written = await writes.commit(command, by);
    const { outcome } = written;
    return outcome.kind === 'txn' && outcome.errors.length > 0
      ? 'conflict'
      : { changes, kept, revision: written.revision };
  }
}

/** Who may delete all keys below a prefix may also restore them. */
async function requireWrite({ name, isPrefix }: RowSubject, caller: Caller): Promise<void> {
  const grant = await caller.grant();
  const requirement = { resource: 'key', permission: 'write', name } as const;
  if (!isPrefix) enforce(grant, requirement);
  else if (!grant.authorizer.allowsKeyTree(name)) throw denied(grant, requirement);
}
