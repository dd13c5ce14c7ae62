import { toRead, vetCommand } from '@tribune/acl';
import type { PrimaryDatacenter } from '@tribune/federation';
import { JsonSyntaxError, parseWholeJson } from '@tribune/http-api/exact-json';
import { RECORD_PREFIX } from '@tribune/model';
import { LINEARIZABLE } from '@tribune/pipeline';
import { sleep, type Clock, type Random } from '@tribune/platform';
import { badRequest, HttpError } from '@tribune/platform/http-error';
import type { Fence, Requester, Writes } from '@tribune/replica';
import { frozenTables, hasTenants, namespaceOf, type ReadTables, type View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { needs } from '../../answers/read-access';
import type { Call } from '../../call';
import { unmetCondition } from '../../../core/calls/refusals';
import type { CatalogApiOptions } from '../../../wiring/options';
import { QueryRun, type QueryResources } from '../../../core/queries/query-run';
import { json, type Reply } from '../../reply';
import type { RequestTokens } from '../../request-tokens';
import type { MeshDefault } from '../../mesh-default';
import { revisionOf } from '../history/moment';
import type { JournalReads } from '../../../core/history/journal-reads';
import type { KeyChanges } from '../kv/changes/key-changes';
import { checkConflicts } from '../kv/conflicts';
import { closeProposals, refuseByKeyRules } from './approvals';
import { directorySteps, REQUEST_BYTES_MAX, sizeProblemOf } from './directory-steps';
import { Draft } from './draft';
import { idProblem, nameProblem } from './identity';
import { planOf, type Plan } from './plan';
import { planJson } from './plan.json';
import { nothingToUndo, readApply, undoSteps } from './undo-steps';

export interface ApplyParts {
  readonly fence: Fence;
  readonly writes: Writes;
  readonly journal: JournalReads;
  readonly keyChanges: KeyChanges;
  readonly primary: PrimaryDatacenter;
  readonly tokens: RequestTokens;
  readonly meshDefault: MeshDefault;
  readonly view: View;
  readonly clock: Clock;
  readonly random: Random;
  readonly resources: QueryResources;
  readonly options: CatalogApiOptions;
}

/** An attempt fails only if something that it has read is written at the same time. */
const ATTEMPTS_MAX = 20;
/** Applies that conflict would do so again if they were repeated at once, so each waits for a random part of a growing time. */
const BACKOFF_MS = { first: 10, max: 1_000 };

/** One request to plan or apply a directory, or to undo an apply. */
export class DirectoryRequest {
  private constructor(
    private readonly call: Call,
    private readonly parts: ApplyParts,
    private readonly recordKey: StoredName,
    private readonly body: Buffer,
  ) {}

  static async read(call: Call, parts: ApplyParts): Promise<DirectoryRequest> {
    const problem = nameProblem(call.tail) ?? (call.query.has('id') ? idProblem(call.query.get('id')) : undefined);
    if (problem !== undefined) throw badRequest(problem);
    checkConflicts(call.query, ['undo', 'prune']);
    const recordKey = call.qualify(RECORD_PREFIX + call.tail);
    await call.admitRead(needs(toRead.key(recordKey)), LINEARIZABLE);
    const body = call.query.has('undo')
      ? await call.body(0, () => 'A request that undoes an apply has no body')
      : await call.body(REQUEST_BYTES_MAX, (bytes) => sizeProblemOf(0, bytes)!);
    return new DirectoryRequest(call, parts, recordKey, body);
  }

  async plan(): Promise<Reply> {
    return json(planJson((await this.planned()).plan));
  }

  /** The command holds only if what the plan has read is unchanged. Otherwise the plan is made again, and may have another ID. */
  async apply(): Promise<Reply> {
    const { call, parts } = this;
    for (let attempt = 0; attempt < ATTEMPTS_MAX && !call.isOver; attempt++) {
      if (attempt > 0)
        await sleep(parts.clock, Math.min(BACKOFF_MS.max, BACKOFF_MS.first * 2 ** attempt) * parts.random.next());
      const { plan, reason } = await this.planned();
      const isReviewed = call.query.has('plan') && !plan.draft.isUndoneAlready;
      requireSame(isReviewed ? call.query.get('plan') : plan.id, plan);
      if (!plan.batch) return json({ Revision: 0, Changed: 0 });
      // A plan validates an entry completely only for a token that may write it, so this must hold for the same tables.
      vetCommand(plan.draft.surroundings.grant, plan.batch, plan.draft.stored.tables);
      const { token, origin } = call.caller;
      const by: Requester = { token, origin: { ...origin, message: origin.message || reason } };
      const { revision, outcome } = await parts.writes.commit(plan.batch, by);
      if (outcome.kind === 'txn') return refuseByKeyRules(plan, outcome.errors, parts.keyChanges, call.caller);
      if (outcome.kind !== 'done' || !outcome.ok) continue;
      await closeProposals(plan, parts.keyChanges, call.caller);
      return json({ Revision: revision, Changed: plan.draft.changes.length });
    }
    throw new HttpError(503, 'Nothing was applied: related objects are being written all the time', { retryAfterS: 1 });
  }

  private async planned(): Promise<{ readonly plan: Plan; readonly reason: string }> {
    const { call, parts, body } = this;
    await parts.fence.pass();
    const tables = frozenTables(parts.view.tables);
    const draft = await this.draftOn(tables);
    if (!call.query.has('undo')) {
      const prunes = call.query.has('prune');
      const steps = directorySteps(draft, parsed(body), prunes);
      return {
        plan: await this.inSlices(planOf(draft, steps, [String(prunes), body])),
        reason: `apply of ${call.tail}`,
      };
    }
    if (this.repeatsUndo(draft))
      return { plan: await this.inSlices(planOf(draft, nothingToUndo(draft), [])), reason: '' };
    const past = await readApply(parts.journal, this.recordKey, this.undoneRevision(tables), call.caller.token);
    const reason = `undo of revision ${past.revision}`;
    return { plan: await this.inSlices(planOf(draft, undoSteps(draft, past), [reason])), reason };
  }

  /** A repeated undo must not revert the first one. */
  private repeatsUndo({ record: { undone } }: Draft): boolean {
    return undone > 0 && ['last', String(undone)].includes(this.call.query.get('undo'));
  }

  private undoneRevision({ kv }: ReadTables): number {
    const given = this.call.query.get('undo');
    const revision = given === 'last' ? kv.get(this.recordKey)?.modifyIndex : revisionOf('undo', given);
    if (revision && revision <= this.parts.view.revision) return revision;
    throw badRequest(given === 'last' ? 'this directory has not been applied' : `there is no revision ${given}`);
  }

  private async draftOn(tables: ReadTables): Promise<Draft> {
    const { call } = this;
    const { options, primary, random, tokens } = this.parts;
    if (hasTenants(tables) !== call.hasTenants) throw new HttpError(409, 'Tenancy was switched meanwhile: try again');
    return new Draft({
      tables,
      grant: await call.caller.grant(),
      name: call.tail,
      id: call.query.get('id'),
      secrets: call.query.all('secret'),
      tenant: call.tenant,
      datacenter: options.datacenter,
      primaryDatacenter: primary.name,
      hasAcls: tokens.access.isEnabled,
      keyLimits: call.keyLimits,
      byDefault: this.parts.meshDefault.for(call).isAllowed() ? 'allow' : 'deny',
      history: options.history,
      tenantExists: (tenant) => namespaceOf(tables, tenant) !== undefined,
      limitsChanges: true,
      newId: () => random.uuid(),
    });
  }

  private async inSlices(planning: Generator<void, Plan>): Promise<Plan> {
    let plan!: Plan;
    const work = (function* () {
      plan = yield* planning;
    })();
    await QueryRun.of(this.parts.resources, this.call).through(work, () => undefined);
    return plan;
  }
}

function parsed(body: Buffer): unknown {
  try {
    return parseWholeJson(body.toString());
  } catch (error) {
    throw error instanceof JsonSyntaxError ? badRequest(`Request decode failed: ${error.message}`) : error;
  }
}

function requireSame(expected: string, { id, draft }: Plan): void {
  const problems = draft.problems.map(({ place, message }) => (place ? `${place}: ${message}` : message).trim());
  if (problems.length > 0) throw badRequest(`Nothing was applied: ${problems.join('; ')}`);
  if (id === expected) return;
  if (!/^[0-9a-f]+-[0-9a-f]+$/.test(expected)) throw badRequest(`${JSON.stringify(expected)} is not the ID of a plan`);
  const what = expected.split('-')[0] === id.split('-')[0] ? 'the cluster has' : 'the directory or the options have';
  throw unmetCondition(`Nothing was applied: ${what} changed since the plan. Make a new plan`);
}
