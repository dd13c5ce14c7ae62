import { capital } from '../../parts/capital';
import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { isInPrimary } from '../../api/original';
import { problemOf } from '../../api/problem';
import { refresh } from '../../live/answers';
import { missing } from '../../live/permissions';
import { Button } from '../../parts/button';
import { PageHead } from '../../parts/page-head';
import { address, go } from '../../shell/router';
import { say } from '../../shell/toast';
import { useShortcuts } from '../../shell/use-shortcuts';
import styles from './access.module.css';
import { useDraft, type Draft } from './draft';
import { NEW, pageOf, trailOf, type Kind } from './kind';
import type { Stored } from './objects';

export interface ObjectViews<T extends Stored> {
  readonly kind: Omit<Kind<T>, 'useAll'>;
  /** Buttons and a menu, only for what exists. */
  readonly actions?: (stored: T) => ComponentChildren;
  readonly fields: (draft: Draft<T>) => ComponentChildren;
  readonly aside?: (draft: Draft<T>) => ComponentChildren;
  /** Below, only for what exists. */
  readonly more?: (stored: T) => ComponentChildren;
}

interface ObjectFormProps<T extends Stored> extends ObjectViews<T> {
  readonly stored: T;
  readonly isNew: boolean;
}

export function ObjectForm<T extends Stored>({ stored, isNew, ...views }: ObjectFormProps<T>) {
  const { kind, actions, fields, aside, more } = views;
  const draft = useDraft(stored, `${kind.place} ${isNew ? NEW + String(address.value.query) : kind.idOf(stored)}`);
  const { form, isOff, problem, save } = useSaving(kind, draft, isNew);
  useShortcuts([{ keys: 'ctrl+s', title: `Save the ${kind.noun}`, run: () => void save() }]);
  const title = isNew ? `New ${kind.noun}` : kind.nameOf(stored);
  return (
    <>
      <PageHead title={title} trail={trailOf(kind)}>
        {draft.isChanged && !isNew && <Button onClick={draft.discard}>Discard changes</Button>}
        <Button look="main" writes isOff={isOff} onClick={() => void save()}>
          {isNew ? 'Create' : 'Save'}
        </Button>
        {!isNew && actions?.(stored)}
      </PageHead>
      {problem && (
        <p class={styles.problem} role="alert">
          {problem}
        </p>
      )}
      {draft.isOutdated && <Outdated draft={draft} noun={kind.noun} />}
      <div class={styles.page}>
        <form ref={form} class={styles.fields} onSubmit={(event) => event.preventDefault()}>
          {fields(draft)}
        </form>
        {aside && <div class={styles.aside}>{aside(draft)}</div>}
      </div>
      {!isNew && more?.(stored)}
    </>
  );
}

function Outdated<T extends Stored>({ draft, noun }: { readonly draft: Draft<T>; readonly noun: string }) {
  return (
    <div class={styles.outdated} role="status">
      <p>Somebody else has changed this {noun} since you began. Your changes are still here, and not saved.</p>
      <Button onClick={draft.discard}>Take theirs</Button>
      <Button onClick={draft.keep}>Keep mine</Button>
    </div>
  );
}

function useSaving<T extends Stored>(kind: ObjectViews<T>['kind'], draft: Draft<T>, isNew: boolean) {
  const form = useRef<HTMLFormElement>(null);
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(false);
  const isOff =
    missing('acl', 'write') ||
    (isBusy && 'Saving…') ||
    (draft.isOutdated && 'Decide first which changes to keep.') ||
    (!isNew && !draft.isChanged && 'Nothing has changed.');
  const save = async (): Promise<void> => {
    if (isOff || !form.current!.reportValidity()) return;
    setBusy(true);
    setProblem('');
    try {
      if (isNew) await create(kind, draft);
      else await update(kind, draft);
    } catch (error) {
      setProblem(problemOf(error).message);
    }
    refresh();
    setBusy(false);
  };
  return { form, isOff, problem, save };
}

async function create<T extends Stored>(kind: ObjectViews<T>['kind'], { value, discard }: Draft<T>): Promise<void> {
  const created = await kind.create(value);
  discard();
  say(`${capital(kind.noun)} created`);
  go(pageOf(kind, kind.idOf(created)), 'replace');
}

async function update<T extends Stored>(kind: ObjectViews<T>['kind'], { value, base, saved }: Draft<T>): Promise<void> {
  const result = await kind.change(value, base);
  // The result can have the primary's index. Of the copy's next index, it is only known that it is higher.
  saved(isInPrimary() ? result : { ...result, ModifyIndex: base.ModifyIndex + 1 });
  say('Saved');
}
