import type { Signal } from '@preact/signals';
import { refresh } from '../../live/answers';
import { ask } from '../../shell/question';
import { say } from '../../shell/toast';
import { draftOf } from './draft';
import { PROPOSED, readEntry, storedOf, write } from './entry';
import { lastName } from './kv-place';
import { failureText, useAttempt } from './use-attempt';
import type { Editing } from './use-draft';

interface Saving {
  readonly save: () => void;
  /** For `isOff` of a button. */
  readonly whyNot: string | false;
  /** Why the latest attempt has failed. */
  readonly failure: string | undefined;
  readonly forgetFailure: () => void;
}

/** Never overwrites what the user has not seen: if the key has changed, the bar of the conflict appears instead. */
export function useSaving(name: string, editing: Editing, reason: Signal<string>, endsRollout: boolean): Saving {
  const { attempt, busy, problem, forget } = useAttempt();
  const whyNot = busy || whyNotSaved(editing);
  const store = async (): Promise<string> => {
    const told = await storeDraft(name, editing, reason.value.trim()).finally(refresh);
    reason.value = '';
    return told;
  };
  const save = (): void => {
    if (whyNot) return;
    if (endsRollout) askToEndRollout(name, store);
    else void attempt(async () => say(await store()));
  };
  const failure = problem && editing.isChanged && !editing.isInConflict ? failureText('Not saved', problem) : undefined;
  return { save, whyNot, failure, forgetFailure: forget };
}

function whyNotSaved({ isChanged, isInConflict, draft }: Editing): string | false {
  if (!isChanged) return 'Nothing has changed.';
  if (isInConflict) return 'Somebody else has changed the key. Review that change first.';
  return draft.value === undefined && 'The value is not valid.';
}

/** Returns what has happened. */
async function storeDraft(name: string, editing: Editing, message: string): Promise<string> {
  const { base, value = base.value } = editing.draft;
  if ((await write(name, { ...base, value, message })) === 'proposed') {
    editing.restart(draftOf(base));
    return PROPOSED;
  }
  const stored = storedOf(await readEntry(name).catch(() => undefined));
  // Somebody may have written right after: then this is an old base, and the next answer tells.
  editing.saved(stored.index > 0 && stored.value === value ? stored : { ...base, value });
  return `Saved ${name}`;
}

const askToEndRollout = (name: string, store: () => Promise<string>): void =>
  ask({
    title: `End the canary rollout of ${lastName(name)}?`,
    text: 'Saving gives your value to all clients at once. The canary value is dropped.',
    verb: 'Save',
    act: async () => `${await store()}. The canary rollout has ended`,
  });
