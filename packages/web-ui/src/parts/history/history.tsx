import { useState } from 'preact/hooks';
import type { Answer } from '../../live/answers';
import { withQuery } from '../../shell/router';
import { Button } from '../button';
import type { EventRow } from '../event-line';
import { count } from '../number';
import { Clock } from '../time';
import styles from './history.module.css';
import { authorOf, NO_VERSION, type Versions } from './version';

interface HistoryProps {
  /** A hook: the versions before a revision. */
  readonly useOlder: (before: number) => Answer<Versions>;
  readonly answer: Answer<Versions>;
  /** The revision that is compared; undefined: the current one. */
  readonly chosen: number | undefined;
  /** Where it is given, an old version can be compared with any other. */
  readonly pair?: Pair | undefined;
}

/** The revisions of the two versions that are compared. Without `until`, the later one is the current one. */
interface Pair {
  readonly revision?: number;
  readonly until?: number;
}

/** Who has changed a key or entry, when and why. Each version can be compared. */
export const History = ({ useOlder, answer: { data, problem, isFiltered }, chosen, pair }: HistoryProps) => (
  <aside class={styles.history} aria-labelledby="history">
    <h2 id="history" tabIndex={-1}>
      History
    </h2>
    {data && <VersionList useOlder={useOlder} page={data} isShortened={isFiltered} isFirst {...{ chosen, pair }} />}
    {!data && problem && <p class="note">{problem.message}</p>}
  </aside>
);

interface VersionsProps extends Omit<HistoryProps, 'answer'> {
  readonly page: Versions;
  /** The versions end here because the token may not read the earlier ones. */
  readonly isShortened: boolean;
  readonly isFirst: boolean;
}

function VersionList({
  useOlder,
  page: { Versions: versions, Steps: steps = [], Next },
  isShortened,
  isFirst,
  chosen,
  pair,
}: VersionsProps) {
  const [hasMore, setMore] = useState(false);
  const all = [...versions, ...steps].sort((a, b) => b.Revision - a.Revision);
  return (
    <>
      <ol>
        {all.map((version, at) => {
          const day = dayOf(version) === (at > 0 ? dayOf(all[at - 1]!) : '') ? undefined : dayOf(version);
          if (!versions.includes(version)) return <StepItem key={version.Revision} step={version} day={day} />;
          const isCurrent = isFirst && version === versions[0];
          const isChosen = [chosen, pair?.until].includes(version.Revision) || (chosen === undefined && isCurrent);
          return (
            <VersionItem key={version.Revision} {...{ version, day, isCurrent, isChosen }} other={pair?.revision} />
          );
        })}
      </ol>
      {isShortened && (
        <p class={`note ${styles.shortened}`}>
          Older versions are left out. They need <code>key:write</code>, because your token got its permissions later.
        </p>
      )}
      {Next !== undefined && !hasMore && (
        <Button look="quiet" onClick={() => setMore(true)}>
          Older versions
        </Button>
      )}
      {Next !== undefined && hasMore && <Older useOlder={useOlder} before={Next} chosen={chosen} pair={pair} />}
    </>
  );
}

function Older({ before, ...list }: Omit<HistoryProps, 'answer'> & { readonly before: number }) {
  const { data, problem, isFiltered } = list.useOlder(before);
  if (data) return <VersionList {...list} page={data} isShortened={isFiltered} isFirst={false} />;
  return problem ? <p class="note">{problem.message}</p> : null;
}

interface VersionItemProps {
  readonly version: EventRow;
  /** Above the first version of a day. */
  readonly day: string | undefined;
  readonly isCurrent: boolean;
  readonly isChosen: boolean;
  /** The revision of a chosen version that this one can be compared with. */
  readonly other: number | undefined;
}

const VersionItem = ({ version, day, isCurrent, isChosen, other }: VersionItemProps) => (
  <>
    {day && <li class={styles.day}>{day}</li>}
    <li>
      <a
        class={styles.version}
        href={withQuery({ ...NO_VERSION, revision: isCurrent ? undefined : String(version.Revision), view: 'compare' })}
        aria-current={isChosen ? 'true' : undefined}
      >
        <span>
          <b class="cut">{authorOf(version)}</b>
          <Clock at={version.Time} />
        </span>
        <span class={version.Message ? styles.message : styles.none}>{version.Message || 'no reason given'}</span>
        <small>
          {isCurrent && 'current, '}
          {version.Action === 'changed' ? '' : `${version.Action}, `}revision {count(version.Revision)}
        </small>
      </a>
      {other !== undefined && !isChosen && (
        <a class={styles.pair} href={pairHref(other, version.Revision)}>
          Compare with revision {count(other)}
        </a>
      )}
    </li>
  </>
);

const pairHref = (...both: readonly number[]): string =>
  withQuery({ ...NO_VERSION, revision: String(Math.min(...both)), until: String(Math.max(...both)), view: 'compare' });

/** A proposal or a canary value is no version, so there is nothing to compare. */
const StepItem = ({ step, day }: { readonly step: EventRow; readonly day: string | undefined }) => (
  <>
    {day && <li class={styles.day}>{day}</li>}
    <li class={styles.change}>
      <span>
        <b class="cut">{authorOf(step)}</b>
        <Clock at={step.Time} />
      </span>
      {step.Message && <span class={styles.message}>{step.Message}</span>}
      <small>{step.Action}</small>
    </li>
  </>
);

function dayOf({ Time }: EventRow): string {
  const day = new Date(Time);
  if (day.toDateString() === new Date().toDateString()) return 'Today';
  return day.toLocaleDateString('en-GB', { weekday: 'short', day: 'numeric', month: 'short' });
}
