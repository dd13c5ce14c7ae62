/** The leader lets a token write a key that needs approval if another token has proposed the same. So a second apply is the approval. */
import type { Caller } from '@tribune/pipeline';
import { badRequest, HttpError } from '@tribune/platform/http-error';
import type { TxnError } from '@tribune/state-store';
import { NO_NAME } from '@tribune/tenancy';
import type { KeyChanges } from '../kv/changes/key-changes';
import { keyState } from '../kv/changes/key-state';
import { PROPOSALS_MAX } from '../kv/restore/restore-proposals';
import { operationCodeOf } from '../kv/operation-code';
import { needsApproval } from './key-effects';
import type { Plan } from './plan';

const IS_OWN_PROPOSAL = /: a second token has to approve it: [^"]*$/;

const lacksProposal = (error: TxnError): boolean => operationCodeOf(error) === 'needs-approval';

/** Reports why the rules for keys have refused an apply. If only approvals are missing, it proposes those keys. */
export async function refuseByKeyRules(
  { draft, batch }: Plan,
  errors: readonly TxnError[],
  keyChanges: KeyChanges,
  caller: Caller,
): Promise<never> {
  const refusal = errors.find((error) => !lacksProposal(error) && !IS_OWN_PROPOSAL.test(error.what));
  if (refusal) throw badRequest(`Nothing was applied: ${refusal.what}`);
  if (errors.length > PROPOSALS_MAX)
    throw badRequest(
      `Nothing was applied: ${errors.length} keys need approval, and one apply proposes at most ${PROPOSALS_MAX}`,
    );
  for (const { opIndex } of errors.filter(lacksProposal)) {
    const { operation } = batch!.operations[opIndex]!;
    const { value, flags } = operation.verb === 'cas' ? operation : { value: undefined, flags: 0n };
    const cas = draft.stored.tables.kv.get(operation.key)?.modifyIndex ?? 0;
    await keyChanges.propose(operation.key, { value, flags, cas, first: [], forMs: 0, service: NO_NAME }, caller);
  }
  const keys = errors.length === 1 ? '1 key needs approval, and is' : `${errors.length} keys need approval, and are`;
  throw new HttpError(
    409,
    `Nothing was applied yet: ${keys} proposed. The same apply with a second token approves and writes everything`,
  );
}

/** Ends the proposals that an apply has carried out. One that stays after a failure is outdated, and does no harm. */
export async function closeProposals({ draft }: Plan, keyChanges: KeyChanges, caller: Caller): Promise<void> {
  const approved = draft.changes.filter(({ id }) => needsApproval(draft, id));
  await Promise.allSettled(
    approved.map(({ id }) => keyChanges.closeApproved(keyState(draft.stored.tables, id.name), caller)),
  );
}
