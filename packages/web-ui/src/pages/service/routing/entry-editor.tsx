import { useRef, useState } from 'preact/hooks';
import { problemOf } from '../../../api/problem';
import { call } from '../../../api/request';
import { refresh } from '../../../live/answers';
import { useKeptState } from '../../../live/kept-state';
import { missing } from '../../../live/permissions';
import { Button } from '../../../parts/button';
import { Diff } from '../../../parts/diff/diff';
import { Editor } from '../../../parts/editor/editor';
import { ask } from '../../../shell/question';
import { go, withQuery } from '../../../shell/router';
import { say } from '../../../shell/toast';
import { useShortcuts } from '../../../shell/use-shortcuts';
import { entryIn, entryText, entryTitle, isOfService, kindNamed, type ConfigEntry } from './entry';
import { indexOfEntry, seenEntry, type SeenEntry } from './entry-index';
import type { EntryProps } from './entry-view';
import styles from './routing.module.css';

/** What the user has typed, and what he began with. */
interface Edit {
  readonly text: string;
  readonly base: SeenEntry;
}

const close = (): void =>
  go(withQuery({ entry: undefined, name: undefined, view: undefined, revision: undefined, change: undefined }));

/** Edits one entry. Somebody else's change is never overwritten unseen. */
export function EntryEditor({ name, kind, entry, given, isHidden }: EntryProps & { readonly isHidden: boolean }) {
  const { template, resource, title } = kindNamed(kind)!;
  const stored = seenEntry(entry);
  /** Undefined while nothing is typed: then the editor follows what is stored. */
  const [edit, setEdit] = useKeptState<Edit>(`entry ${kind} ${name}`);
  const base = edit?.base ?? stored;
  const draft = edit?.text ?? (stored.text || entryText({ Kind: kind, Name: name, ...given, ...template }));
  /** Ctrl S can come before the next drawing. */
  const typed = useRef(draft);
  typed.current = draft;
  const [isComparing, setComparing] = useState(false);
  const [problem, setProblem] = useState('');
  const isOld = stored.index !== base.index;
  const off =
    missing(resource, 'write', isOfService(kind) ? name : '') ||
    (isOld && 'Somebody else has changed it. Compare first.');
  const save = async (): Promise<void> => {
    try {
      const edited = entryIn(typed.current, kind, name);
      const isSaved = await call('PUT /v1/config', { cas: await indexOfEntry(kind, name, base) }, edited);
      if (!isSaved) throw new Error('Somebody else has changed this entry. Compare the versions, then save again.');
      setEdit(undefined);
      say(`${entryTitle(kind, name)} is saved`);
      refresh();
      close();
    } catch (error) {
      setProblem(problemOf(error).message);
    }
  };
  useShortcuts([{ keys: 'ctrl+s', title: 'Save', run: () => void (off || isHidden || save()) }]);
  const type = (text: string): void => {
    typed.current = text;
    setEdit(text === base.text ? undefined : { text, base });
  };
  const keepMine = (): void => {
    setEdit({ text: draft, base: stored });
    setProblem('');
  };
  return (
    <section class={styles.edit} hidden={isHidden}>
      <header>
        <h2>{kind}</h2>
        <span class="faint cut">{title}</span>
        {stored.text !== '' && (
          <Button look="quiet" onClick={() => setComparing(!isComparing)}>
            {isComparing ? 'Edit' : 'Compare'}
          </Button>
        )}
        {entry && (
          <Button look="quiet" writes isOff={off} onClick={() => askToDelete(entry, stored)}>
            Delete
          </Button>
        )}
        <Button onClick={() => (setEdit(undefined), close())}>Cancel</Button>
        <Button look="main" writes isOff={off} onClick={() => void save()}>
          Save
        </Button>
      </header>
      {isOld && (
        <p class={styles.old} role="status">
          {entry ? 'Somebody else has changed it meanwhile.' : 'Somebody else has deleted it meanwhile.'}
          <Button onClick={() => setComparing(true)}>Compare</Button>
          <Button onClick={keepMine}>Keep mine</Button>
        </p>
      )}
      {problem && (
        <p role="alert" class={styles.problem}>
          {problem}
        </p>
      )}
      {isComparing ? (
        <Diff before={stored.text} after={draft} language="json" label="Stored and edited" />
      ) : (
        <Editor value={draft} onInput={type} language="json" label={entryTitle(kind, name)} />
      )}
    </section>
  );
}

const askToDelete = ({ Kind, Name }: ConfigEntry, seen: SeenEntry): void =>
  ask({
    title: `Delete ${entryTitle(Kind, Name)}?`,
    text: 'Requests follow the other entries and the defaults at once.',
    commands: () => [{ name: 'config delete', flags: { kind: Kind, name: Name } }],
    verb: 'Delete',
    act: async () => {
      const cas = await indexOfEntry(Kind, Name, seen);
      const isDeleted = await call('DELETE /v1/config/{kind}/{name}', { kind: Kind, name: Name, cas });
      if (!isDeleted) throw new Error('Somebody else has changed it meanwhile.');
      close();
      return `${entryTitle(Kind, Name)} is deleted`;
    },
  });
