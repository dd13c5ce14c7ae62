import { useAnswer, type Answer } from '../../live/answers';
import { count } from '../../parts/number';
import { Loading, ProblemView } from '../../parts/state-view';
import type { Stored } from './draft';
import { storedOf, type Entry, type Version } from './entry';
import styles from './kv.module.css';
import type { Editing } from './use-draft';
import { ValueDiff, type Content } from './value-diff';

/** The past does not change. */
const EVERY_MS = 3_600_000;

interface ComparisonProps {
  readonly name: string;
  readonly editing: Editing;
  readonly live: Stored;
  readonly latest: Version | undefined;
  readonly shown: Shown;
}

/** Nothing is chosen: the latest change. */
export interface Shown {
  /** Of an old version, that is compared with the present one. */
  readonly revision?: number;
  /** With `revision`: the later version that takes the place of the present one. */
  readonly until?: number;
  /** What this revision did. */
  readonly change?: number;
}

type Past = Answer<readonly Entry[]>;

const usePast = (key: string, revision: number | undefined): Past =>
  useAnswer('GET /v1/kv/{key}', revision ? { key, revision } : undefined, { everyMs: EVERY_MS }).value;

const isLoading = ({ data, problem }: Past): boolean => !data && !problem;
const contentOf = (stored: Stored): Content => (stored.index > 0 ? stored : undefined);

/** What the user would change, what has changed between two versions, or what one change did. */
export function Comparison({ name, editing, live, latest, shown }: ComparisonProps) {
  const { revision, change = latest?.Revision } = shown;
  const isOwn = editing.isChanged && revision === undefined && shown.change === undefined;
  const past = revision ?? (change && change - 1);
  const until = revision === undefined ? shown.change : shown.until;
  const [earlier, later] = [usePast(name, isOwn ? undefined : past), usePast(name, until)];
  const common = { name, label: verdictOf(editing, shown), format: editing.format };
  if (isOwn)
    return (
      <ValueDiff {...common} before={contentOf(live)} after={{ ...live, value: editing.draft.value ?? live.value }} />
    );
  if (!past) return <p class={`${styles.padded} quiet`}>No earlier version is known.</p>;
  const problem = [earlier.problem, later.problem].find((one) => one && one.kind !== 'missing');
  if (problem)
    return (
      <div class={styles.padded}>
        <ProblemView problem={problem} />
      </div>
    );
  if (isLoading(earlier) || (until && isLoading(later))) return <Loading />;
  const after = until ? storedOf(later.data?.[0]) : live;
  return <ValueDiff {...common} before={contentOf(storedOf(earlier.data?.[0]))} after={contentOf(after)} />;
}

/** What a comparison shows. */
export function verdictOf({ isChanged, isInConflict }: Editing, { revision, until, change }: Shown): string {
  if (revision && until) return `What has changed from revision ${count(revision)} to ${count(until)}`;
  if (revision) return `What has changed since revision ${count(revision)}`;
  if (change) return `What revision ${count(change)} did`;
  if (isInConflict) return 'Their version, and yours';
  return isChanged ? 'Your changes, not saved yet' : 'What the latest change did';
}
