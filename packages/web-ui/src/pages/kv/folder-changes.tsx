import { missing } from '../../live/permissions';
import type { Answer } from '../../live/answers';
import { Button } from '../../parts/button';
import type { EventRow } from '../../parts/event-line';
import { count } from '../../parts/number';
import { Since } from '../../parts/time';
import { authorOf } from '../../parts/history/version';
import { canBeUndone, changesOf, keyOf, keysText } from './folder-change';
import styles from '../../parts/history/history.module.css';
import { keyHref } from './kv-place';
import { askUndoFolder } from './undo-folder';

const SHOWN = 30;

interface FolderChangesProps {
  readonly name: string;
  readonly answer: Answer<{ readonly Events: readonly EventRow[]; readonly Next?: string }>;
}

/** The latest changes below a folder. Each can be undone as a whole. */
export function FolderChanges({ name, answer: { data, problem } }: FolderChangesProps) {
  const changes = changesOf(name, data?.Events ?? [], data?.Next !== undefined);
  return (
    <aside class={styles.history} aria-labelledby="history">
      <h2 id="history" tabIndex={-1}>
        Latest changes
      </h2>
      {problem && <p class="note">{problem.message}</p>}
      {data && changes.length === 0 && <p class="note">No recent changes.</p>}
      <ol>
        {changes.slice(0, SHOWN).map((change) => {
          const { revision, events, prefix } = change;
          const [first] = events as [EventRow];
          const key = keyOf(first);
          return (
            <li key={revision} class={styles.change}>
              <span>
                <b class="cut">{authorOf(first)}</b>
                <Since at={first.Time} />
              </span>
              {events.length === 1 ? (
                <a class="cut" href={keyHref(key)} title={key}>
                  {key.slice(name.length) || key}
                </a>
              ) : (
                <span>{keysText(change)}</span>
              )}
              {first.Message && <span class={styles.message}>{first.Message}</span>}
              <small>
                {first.Action}, revision {count(revision)}
                {canBeUndone(change) && (
                  <Button
                    look="quiet"
                    icon="restore"
                    writes
                    isOff={missing('key', 'write', prefix)}
                    onClick={() => void askUndoFolder(change)}
                  >
                    Undo
                  </Button>
                )}
              </small>
            </li>
          );
        })}
      </ol>
    </aside>
  );
}
