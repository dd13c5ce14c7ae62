import { useSignal } from '@preact/signals';
import type { Answer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { Button } from '../../parts/button';
import { Choices } from '../../parts/choices';
import { Editor } from '../../parts/editor/editor';
import { Field } from '../../parts/field';
import { count } from '../../parts/number';
import { address, go, withQuery } from '../../shell/router';
import { useShortcuts } from '../../shell/use-shortcuts';
import { Comparison, verdictOf, type Shown } from './comparison';
import { ConflictBar } from './conflict-bar';
import { draftOf, type Stored } from './draft';
import type { Entry, KeyHistory } from './entry';
import { askFirst } from './first-clients';
import { GoneKey } from './gone-key';
import { KeyHint } from './key-hint';
import { KeyMenu } from './key-menu';
import { PendingChanges } from './pending-changes';
import { askRestore, askUndo, type Versioned } from '../../parts/history/restore';
import { NO_VERSION } from '../../parts/history/version';
import { versioned } from './restore-key';
import { RulesNote } from './rules/rules-note';
import { useKeyRules } from './rules/use-rules';
import { SheetHead } from './sheet-head';
import { endsRollout } from './side-effects';
import { useChanges } from './use-changes';
import { useDraft } from './use-draft';
import { useSaving } from './use-saving';
import { problemIn } from './value';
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
  go(withQuery({ ...NO_VERSION, view: view === 'edit' ? undefined : view }), 'replace');

/** The value of a key: to edit, or compared with an earlier one. */
export function KeySheet({ name, entry, live, history, shown }: KeySheetProps) {
  const { revision } = shown;
  const editing = useDraft(name, live);
  const reason = useSignal('');
  const { NeedsApproval: needsApproval } = useKeyRules(name);
  const watchers = useWatchers(name);
  const around = { entry, watchers, needsApproval, changes: useChanges(name) };
  const { save, whyNot, failure, forgetFailure } = useSaving(name, editing, reason, endsRollout(around));
  const view = address.value.query.get('view') === 'compare' ? 'compare' : 'edit';
  useShortcuts([
    { keys: 'ctrl+s', title: 'Save', run: save },
    { keys: 'e', title: 'Edit', run: () => show('edit') },
    { keys: 'h', title: 'History', run: () => document.getElementById('history')?.focus() },
  ]);
  if (live.index === 0 && !editing.isChanged) return <GoneKey name={name} history={history} />;
  const latest = history.data?.Versions[0];
  const versionAt = (wanted: number | undefined) => history.data?.Versions.find(({ Revision }) => Revision === wanted);
  const undone = shown.change ? versionAt(shown.change) : latest;
  const wasDeleted = versionAt(revision)?.Action === 'deleted' && 'This is a deletion. Choose an earlier version.';
  const isOff = missing('key', 'write', name);
  const restorable = (): Versioned => versioned(name, around);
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
          <Button look="main" writes onClick={save} isOff={isOff || whyNot}>
            {needsApproval ? 'Propose' : 'Save'}
          </Button>
        ) : revision ? (
          <Button
            look="main"
            icon="restore"
            writes
            isOff={isOff || wasDeleted}
            onClick={() => askRestore(restorable(), revision)}
          >
            {shown.until ? `Restore revision ${count(revision)}` : 'Restore this version'}
          </Button>
        ) : (
          undone && (
            <Button icon="restore" writes isOff={isOff} onClick={() => askUndo(restorable(), undone)}>
              Undo this change
            </Button>
          )
        )}
        <KeyMenu name={name} live={live} around={around} isOff={isOff} />
      </SheetHead>
      {editing.isInConflict && (
        <ConflictBar editing={editing} live={live} latest={latest} onCompare={() => show('compare')} />
      )}
      {failure && (
        <p class={styles.failure} role="alert">
          {failure}
        </p>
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
            <Button look="quiet" isOff={isOff || whyNot} onClick={() => askFirst(name, editing, reason.value)}>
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
            onInput={(text) => (forgetFailure(), editing.type(text))}
            isReadOnly={isOff !== false}
          />
        ) : (
          <Comparison name={name} editing={editing} live={live} latest={latest} shown={shown} />
        )}
      </div>
    </section>
  );
}
