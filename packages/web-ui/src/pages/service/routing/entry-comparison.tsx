import { call } from '../../../api/request';
import { useAnswer } from '../../../live/answers';
import { missing } from '../../../live/permissions';
import { Button } from '../../../parts/button';
import { Diff } from '../../../parts/diff/diff';
import type { EventRow } from '../../../parts/event-line';
import { askRestore, askUndo, type Versioned } from '../../../parts/history/restore';
import { count } from '../../../parts/number';
import { Loading, ProblemView } from '../../../parts/state-view';
import { go, withQuery } from '../../../shell/router';
import { entryText, entryTitle, kindNamed, type ConfigEntry } from './entry';
import { indexOfEntry, seenEntry } from './entry-index';
import type { EntryProps } from './entry-view';
import styles from './routing.module.css';

/** The past does not change. */
const EVERY_MS = 3_600_000;

interface ComparisonProps extends EntryProps {
  readonly change: EventRow;
  readonly isLatest: boolean;
  /** Of an old version. Undefined: what `change` did. */
  readonly revision: number | undefined;
}

const edit = (): void => go(withQuery({ view: undefined, revision: undefined, change: undefined }), 'replace');

/** An earlier version beside the present one, and the way back to it. */
export function EntryComparison({ name, kind, entry, change, isLatest, revision }: ComparisonProps) {
  const ofChange = isLatest ? 'What the latest change did' : `What revision ${count(change.Revision)} did`;
  const verdict = revision ? `What has changed since revision ${count(revision)}` : ofChange;
  const { resource } = kindNamed(kind)!;
  const what: Versioned = {
    ...{ name: entryTitle(kind, name), content: 'Entry' },
    restore: async (aim) =>
      call('PUT /v1/config/{kind}/{name}', {
        kind,
        name,
        cas: await indexOfEntry(kind, name, seenEntry(entry)),
        ...aim,
      }),
    command: { name: 'config restore', flags: { kind, name } },
  };
  return (
    <section class={styles.edit}>
      <header>
        <h2>{kind}</h2>
        <span class="faint cut">{verdict}</span>
        <Button onClick={edit}>Edit</Button>
        <Button
          look="main"
          icon="restore"
          writes
          isOff={missing(resource, 'write', resource === 'mesh' ? '' : name)}
          onClick={() => (revision ? askRestore(what, revision) : askUndo(what, change))}
        >
          {revision ? 'Restore this version' : 'Undo this change'}
        </Button>
      </header>
      <Difference
        {...{ name, kind }}
        past={revision ?? change.Revision - 1}
        until={revision || isLatest ? undefined : change.Revision}
        now={entry}
        label={verdict}
      />
    </section>
  );
}

interface DifferenceProps extends Pick<EntryProps, 'name' | 'kind'> {
  readonly past: number;
  /** Undefined: `now`. */
  readonly until: number | undefined;
  readonly now: ConfigEntry | undefined;
  readonly label: string;
}

const usePast = (kind: string, name: string, revision: number | undefined) =>
  useAnswer('GET /v1/config/{kind}/{name}', revision === undefined ? undefined : { kind, name, revision }, {
    everyMs: EVERY_MS,
  }).value;

function Difference({ name, kind, past, until, now, label }: DifferenceProps) {
  const { data, problem } = usePast(kind, name, past);
  const later = usePast(kind, name, until);
  if (problem && problem.kind !== 'missing') return <ProblemView problem={problem} />;
  const isLoading = (!data && !problem) || (until !== undefined && !later.data && !later.problem);
  if (isLoading) return <Loading />;
  const [before, after] = [data, until === undefined ? now : later.data].map((entry) =>
    entry ? entryText(entry) : '',
  );
  if (before === after) return <p class="quiet">The entry is the same.</p>;
  return <Diff label={label} before={before!} after={after!} language="json" />;
}
