import { quoteGo } from '@tribune/http-api';
import { isSameWrite, type KeyWrite } from '@tribune/model';
import type { Caller } from '@tribune/pipeline';
import { badRequest, HttpError } from '@tribune/platform/http-error';
import type { ReadTables } from '@tribune/state-store';
import { NO_NAME } from '@tribune/tenancy';
import type { KeyChanges } from '../changes/key-changes';
import { keyState } from '../changes/key-state';
import type { RestoreStep } from './restore-plan';

export const PROPOSALS_MAX = 128;

/**
 * Proposes the old values of keys that need approval, and then fails, because nothing is restored yet. A restore is never sent to the
 * leader for such keys: if somebody else had proposed the same, it would count as the approval.
 */
export async function proposeRestore(
  steps: readonly RestoreStep[],
  tables: ReadTables,
  keyChanges: KeyChanges,
  caller: Caller,
): Promise<never> {
  if (steps.length > PROPOSALS_MAX)
    throw badRequest(`${steps.length} keys need a second token: restore at most ${PROPOSALS_MAX} of them at once`);
  for (const { key, now, then } of steps.filter((step) => !isProposed(tables, step))) {
    const change = { value: then?.value, flags: then?.flags ?? 0n, cas: now?.modifyIndex ?? 0 };
    await keyChanges.propose(key, { ...change, first: [], forMs: 0, service: NO_NAME }, caller);
  }
  const keys = steps.length === 1 ? quoteGo(steps[0]!.key) : `${steps.length} keys`;
  throw new HttpError(
    409,
    `Nothing is restored yet: the change of ${keys} is proposed, and waits for a second token ('tribune kv approve')`,
    { errorCode: 'proposed' },
  );
}

function isProposed(tables: ReadTables, step: RestoreStep): boolean {
  const { proposal } = keyState(tables, step.key);
  return proposal !== undefined && proposal.change.First === undefined && isSameWrite(proposal.change, writeOf(step));
}

const writeOf = ({ now, then }: RestoreStep): KeyWrite => ({
  ...(then && { Value: Buffer.from(then.value).toString('base64') }),
  Flags: String(then?.flags ?? 0),
  Base: now?.modifyIndex ?? 0,
});
