import { useSignal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { problemOf } from '../../api/problem';
import { refresh } from '../../live/answers';
import { missing } from '../../live/permissions';
import { Button, ButtonLink } from '../../parts/button';
import { Choices } from '../../parts/choices';
import { Field } from '../../parts/field';
import { count } from '../../parts/number';
import { go, withQuery } from '../../shell/router';
import { say } from '../../shell/toast';
import { KeyChanges } from './key-changes';
import { doneText, isOnlyDeletion, verbText } from './restored-text';
import styles from './kv.module.css';
import { carryOut, KEPT_BECAUSE, restoreFolder, type Restored } from './restored';
import { useAttempt } from './use-attempt';

const MOMENTS = [
  ['10m', '10 min ago'],
  ['1h', '1 hour ago'],
  ['24h', '1 day ago'],
] as const;
/** The server is asked when the user pauses. Milliseconds. */
const PAUSE_MS = 300;

interface RestoreFolderProps {
  readonly name: string;
  /** The revision of the latest change; undefined if none is known. */
  readonly latest: number | undefined;
}

/** All keys of a folder as they were at a moment, with a preview. Writes only what the user has seen. */
export function RestoreFolder({ name, latest }: RestoreFolderProps) {
  /** Most often somebody wants to take back what has just happened. */
  const before = latest === undefined ? undefined : String(latest - 1);
  const [moment, setMoment] = useState<string>(before ?? '1h');
  const [preview, setPreview] = useState<Restored | undefined>(undefined);
  const [problem, setProblem] = useState('');
  const [edition, setEdition] = useState(0);
  const reason = useSignal('');
  const { attempt, busy } = useAttempt();
  useEffect(() => {
    let isWanted = true;
    const look = async (): Promise<void> => {
      const answer = await restoreFolder(name, { restore: moment.trim(), 'dry-run': true }).catch(problemOf);
      if (!isWanted) return;
      setPreview('Changes' in answer ? answer : undefined);
      if (!('Changes' in answer)) setProblem(answer.message);
    };
    setPreview(undefined);
    if (edition === 0) setProblem('');
    const timer = setTimeout(() => moment.trim() !== '' && void look(), PAUSE_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [name, moment, edition]);
  const restore = ({ RestoredTo, Revision }: Restored): Promise<void> =>
    attempt(async () => {
      const aim = { restore: String(RestoredTo), cas: Revision, message: reason.value.trim() };
      try {
        say(await carryOut(name, aim, ({ Changes }) => doneText(Changes)));
      } catch (error) {
        const { code, message } = problemOf(error);
        setProblem(code === 'changed' ? 'Somebody has changed the keys meanwhile. This is the new preview.' : message);
        return setEdition(edition + 1);
      }
      refresh();
      go(withQuery({ do: undefined }), 'replace');
    });
  const choose = (next: string): void => {
    setProblem('');
    setMoment(next);
  };
  return (
    <div class={styles.form}>
      <h2>Restore {name || 'all keys'} to a point in time</h2>
      <div>
        <Choices
          label="Point in time"
          value={moment}
          onChange={choose}
          choices={[
            ...(before === undefined ? [] : [{ value: before, title: 'Before the latest change' }]),
            ...MOMENTS.map(([value, title]) => ({ value, title })),
          ]}
        />
      </div>
      <Field
        label="How long ago, a time, or a revision"
        value={moment}
        onInput={choose}
        placeholder="2h, 2026-12-23T15:04:05Z, 1042"
        problem={problem}
      />
      {preview && (
        <>
          <p class="quiet">
            {preview.RestoredTo === 0
              ? 'There was nothing yet at that time:'
              : `As it was after revision ${count(preview.RestoredTo)}:`}
          </p>
          <KeyChanges changes={preview.Changes} />
          {preview.Kept.map(({ Key, Reason }) => (
            <p key={Key}>
              <b>{Key}</b> stays as it is: {KEPT_BECAUSE[Reason]}.
            </p>
          ))}
          <Field label="Reason, for the history" value={reason.value} onInput={(text) => (reason.value = text)} />
        </>
      )}
      <footer class={styles.buttons}>
        {preview && preview.Changes.length > 0 && (
          <Button
            look={isOnlyDeletion(preview.Changes) ? 'danger' : 'main'}
            icon={isOnlyDeletion(preview.Changes) ? 'trash' : 'restore'}
            writes
            isOff={busy || missing('key', 'write', name)}
            onClick={() => void restore(preview)}
          >
            {verbText(preview.Changes)}
          </Button>
        )}
        <ButtonLink to={withQuery({ do: undefined })}>Cancel</ButtonLink>
      </footer>
    </div>
  );
}
