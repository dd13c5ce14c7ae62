import { useSignal } from '@preact/signals';
import { useState } from 'preact/hooks';
import { problemOf } from '../../api/problem';
import { refresh, type Answer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { Button } from '../../parts/button';
import { Choices } from '../../parts/choices';
import { Editor } from '../../parts/editor/editor';
import { Field } from '../../parts/field';
import { address, go, withQuery } from '../../shell/router';
import { say } from '../../shell/toast';
import { useShortcuts } from '../../shell/use-shortcuts';
import { Comparison, verdictOf, type Shown } from './comparison';
import { ConflictBar } from './conflict-bar';
import { draftOf, type Stored } from './draft';
import { propose, PROPOSED, readEntry, storedOf, tryWrite, type Entry, type KeyHistory } from './entry';
import { askFirst } from './first-clients';
import { GoneKey } from './gone-key';
import { KeyHint } from './key-hint';
import { KeyMenu } from './key-menu';
import { PendingChanges } from './pending-changes';
import { askRestore, askUndo, type Versioned } from '../../parts/history/restore';
import { versioned } from './restore-key';
import { RulesNote } from './rules/rules-note';
import { useKeyRules } from './rules/use-rules';
import { SheetHead } from './sheet-head';
import { useDraft, type Editing } from './use-draft';
import { bytesOf, problemIn } from './value';
import { useWatchers } from './use-watchers';
import styles from './kv.module.css';

interface KeySheetProps {
  readonly name: string;
  readonly entry: Entry | undefined;
  readonly live: Stored;
  readonly history: Answer<KeyHistory>;
  readonly shown: Shown;
}

const show = (view: 'edit' | 'compare'): void =>
  go(withQuery({ view: view === 'edit' ? undefined : view, revision: undefined, change: undefined }), 'replace');

/** The value of a key: to edit, or compared with an earlier one. */
export function KeySheet({ name, entry, live, history, shown }: KeySheetProps) {
  const { revision } = shown;
  const editing = useDraft(name, live);
  const reason = useSignal('');
  const { NeedsApproval: needsApproval } = useKeyRules(name);
  const { save, isSaving } = useSaving(name, editing, reason, needsApproval);
  const watchers = useWatchers(name);
  const view = address.value.query.get('view') === 'compare' ? 'compare' : 'edit';
  useShortcuts([
    { keys: 'ctrl+s', title: 'Save', run: () => void save() },
    { keys: 'e', title: 'Edit', run: () => show('edit') },
    { keys: 'h', title: 'History', run: () => document.getElementById('history')?.focus() },
  ]);
  if (live.index === 0 && !editing.isChanged) return <GoneKey name={name} history={history} />;
  const latest = history.data?.Versions[0];
  const undone = shown.change ? history.data?.Versions.find(({ Revision }) => Revision === shown.change) : latest;
  const isOff = missing('key', 'write', name);
  const restorable = (): Versioned => versioned(name, live, entry, watchers);
  return (
    <section class={styles.sheet}>
      <SheetHead name={name}>
        <Choices
          label="View"
          value={view}
          onChange={show}
          choices={[
            { value: 'edit', title: 'Edit' },
            { value: 'compare', title: 'Compare' },
          ]}
        />
        {editing.isChanged || view === 'edit' ? (
          <Button look="main" writes onClick={() => void save()} isOff={isOff || whyNotSaved(editing, isSaving)}>
            {needsApproval ? 'Propose' : 'Save'}
          </Button>
        ) : revision ? (
          <Button look="main" icon="restore" writes isOff={isOff} onClick={() => askRestore(restorable(), revision)}>
            Restore this version
          </Button>
        ) : (
          undone && (
            <Button icon="restore" writes isOff={isOff} onClick={() => askUndo(restorable(), undone)}>
              Undo this change
            </Button>
          )
        )}
        <KeyMenu name={name} live={live} watchers={watchers} isOff={isOff} needsApproval={needsApproval} />
      </SheetHead>
      {editing.isInConflict && (
        <ConflictBar editing={editing} live={live} latest={latest} onCompare={() => show('compare')} />
      )}
      <RulesNote name={name} />
      <PendingChanges name={name} />
      {editing.isChanged && (
        <div class={styles.save}>
          <Field
            label="Reason, for the history"
            isLabelHidden
            placeholder="Reason, for the history"
            value={reason.value}
            onInput={(text) => (reason.value = text)}
          />
          {live.index > 0 && (
            <Button
              look="quiet"
              isOff={isOff || whyNotSaved(editing, isSaving)}
              onClick={() => askFirst(name, editing, reason.value)}
            >
              Canary rollout…
            </Button>
          )}
          <Button look="quiet" onClick={() => editing.restart(draftOf(live))}>
            Discard
          </Button>
        </div>
      )}
      <KeyHint
        editing={editing}
        entry={entry}
        watchers={watchers}
        problem={problemIn(editing.text, editing.format)}
        note={view === 'compare' ? verdictOf(editing, shown) : editing.format === 'json' ? 'Valid JSON' : undefined}
      />
      <div class={styles.body}>
        {view === 'edit' ? (
          <Editor
            label={`Value of ${name}`}
            value={editing.text}
            language={editing.format === 'binary' ? 'text' : editing.format}
            onInput={editing.type}
            isReadOnly={isOff !== false}
          />
        ) : (
          <Comparison name={name} editing={editing} live={live} latest={latest} shown={shown} />
        )}
      </div>
    </section>
  );
}

function whyNotSaved({ isChanged, isInConflict, draft }: Editing, isSaving: boolean): string | false {
  if (isSaving) return 'Saving…';
  if (!isChanged) return 'Nothing has changed.';
  if (isInConflict) return 'Somebody else has changed the key. Review that change first.';
  return draft.value === undefined && 'The value is not valid.';
}

/** Never overwrites what the user has not seen: if the key has changed, the bar of the conflict appears instead. */
function useSaving(name: string, editing: Editing, reason: { value: string }, needsApproval: boolean) {
  const [isSaving, setSaving] = useState(false);
  const save = async (): Promise<void> => {
    const { value, base } = editing.draft;
    if (value === undefined || whyNotSaved(editing, isSaving)) return;
    setSaving(true);
    try {
      const message = reason.value.trim();
      if (needsApproval) {
        await propose(name, { value: bytesOf(value), flags: base.flags, index: base.index, message });
        editing.restart(draftOf(base));
        reason.value = '';
        say(PROPOSED);
      } else if (await tryWrite(name, { value: bytesOf(value), flags: base.flags, index: base.index, message })) {
        const stored = storedOf(await readEntry(name));
        // Somebody may have written right after: then this is an old base, and the next answer tells.
        editing.saved(stored.value === value ? stored : { ...base, value });
        reason.value = '';
        say(`Saved ${name}`);
      } else say(`Not saved: ${name} has changed meanwhile`);
      refresh();
    } catch (error) {
      say(`Not saved: ${problemOf(error).message}`);
    }
    setSaving(false);
  };
  return { save, isSaving };
}
