/** Finds what a change of a key does to its canary, its proposal and its lock. */
import { isSameWrite, type KvEntry } from '@tribune/model';
import { idOf, keyState, rulesFor, type StoredChange } from '../kv/changes/key-state';
import type { Draft, Step } from './draft';
import { KEY, type ObjectId } from './objects';
import type { ChangeJson } from './plan.json';

type Effect = ChangeJson['Effects'][number];

export const needsApproval = ({ stored, surroundings }: Draft, { kind, name }: ObjectId): boolean =>
  kind === KEY && surroundings.hasAcls && rulesFor(stored.tables, name).some(({ NeedsApproval }) => NeedsApproval);

export function keyEffects(draft: Draft, step: Step): Effect[] {
  if (step.id.kind !== KEY) return [];
  const { entry, staged, proposal } = keyState(draft.stored.tables, step.id.name);
  const running = [staged, proposal].filter(
    (one): one is StoredChange => one?.state === 'staged' || one?.state === 'waiting',
  );
  // Without the approval, the apply must propose its own value, and a key has one change at a time.
  const isBlocked =
    running.length > 0 && needsApproval(draft, step.id) && !running.some((one) => isWrittenBy(step, one));
  // The leader refuses to prune such a key, whatever was proposed.
  const isRefused = !step.after && draft.undone === 0 && needsApproval(draft, step.id);
  const onOthers = isBlocked ? 'blocks' : 'ends';
  const effects = running.map((one): Effect => ({
    Kind: one === staged ? 'canary' : 'proposal',
    ID: idOf(one.row),
    Effect: isRefused ? 'keeps' : isWrittenBy(step, one) ? 'completes' : onOthers,
  }));
  if (entry?.session) effects.push({ Kind: 'lock', ID: entry.session, Effect: step.after ? 'keeps' : 'ends' });
  return effects;
}

function isWrittenBy({ before, after }: Step, { change }: StoredChange): boolean {
  const key = after as KvEntry | undefined;
  return isSameWrite(change, {
    ...(key && { Value: Buffer.from(key.value).toString('base64') }),
    Flags: String(key?.flags ?? 0),
    Base: before?.modifyIndex ?? 0,
  });
}
