import type { Answer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { Button, ButtonLink } from '../../parts/button';
import { Editor } from '../../parts/editor/editor';
import { Empty, Loading } from '../../parts/state-view';
import { Since } from '../../parts/time';
import type { KeyHistory } from './entry';
import { authorOf } from '../../parts/history/version';
import { createHref, folderOf } from './kv-place';
import { PendingChanges } from './pending-changes';
import { askUndo } from '../../parts/history/restore';
import { versioned } from './restore-key';
import { useKeyRules } from './rules/use-rules';
import { SheetHead } from './sheet-head';
import { bytesOf, formatOf, shownAs } from './value';
import { useChanges } from './use-changes';
import { useWatchers } from './use-watchers';
import styles from './kv.module.css';

/** A key that was deleted, or never was. */
export function GoneKey({ name, history }: { readonly name: string; readonly history: Answer<KeyHistory> }) {
  const [deletion, before] = history.data?.Versions ?? [];
  const watchers = useWatchers(name);
  const changes = useChanges(name);
  const { NeedsApproval: needsApproval } = useKeyRules(name);
  if (!history.data && !history.problem) return <Loading />;
  if (changes.some(({ State }) => State === 'waiting'))
    return (
      <section class={styles.sheet}>
        <SheetHead name={name} />
        <PendingChanges name={name} />
        <div class={styles.padded}>
          <Empty title="This key is proposed">
            <p>It will exist when a second token has approved it.</p>
          </Empty>
        </div>
      </section>
    );
  if (!deletion)
    return (
      <section class={styles.sheet}>
        <SheetHead name={name} />
        <div class={styles.padded}>
          <Empty title="There is no such key">
            <p>{history.data && !history.isFiltered ? 'The history does not have one either.' : ''}</p>
            <ButtonLink to={`${createHref(folderOf(name))}?key=${encodeURIComponent(name)}`} icon="plus">
              Create it
            </ButtonLink>
          </Empty>
        </div>
      </section>
    );
  const last = bytesOf(before?.Value);
  const format = formatOf(name, last);
  return (
    <section class={styles.sheet}>
      <SheetHead name={name}>
        <Button
          look="main"
          icon="restore"
          writes
          isOff={missing('key', 'write', name)}
          onClick={() => askUndo(versioned(name, { entry: undefined, watchers, needsApproval, changes }), deletion)}
        >
          Restore
        </Button>
      </SheetHead>
      <p class={styles.bar}>
        <span>
          Deleted by {authorOf(deletion)} <Since at={deletion.Time} /> ago
          {deletion.Message && `: ${deletion.Message}`}.{before && ' This was its last value.'}
        </span>
      </p>
      {before && (
        <Editor
          label={`Last value of ${name}`}
          value={shownAs(last, format)}
          language={format === 'binary' ? 'text' : format}
          isReadOnly
        />
      )}
    </section>
  );
}
