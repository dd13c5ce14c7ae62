import { useState } from 'preact/hooks';
import { useAnswer } from '../../live/answers';
import { Button } from '../../parts/button';
import { Choices } from '../../parts/choices';
import { FilterBar, FilterField } from '../../parts/filter-bar';
import { tokenName } from '../../parts/history/version';
import { count } from '../../parts/number';
import { PageHead } from '../../parts/page-head';
import { Answered, Empty, Filtered } from '../../parts/state-view';
import { address, go, withQuery } from '../../shell/router';
import { askStep } from '../kv/change-questions';
import { PendingChange } from '../kv/pending-changes';
import type { Change } from '../kv/use-changes';
import styles from './approvals.module.css';

/** Each one has a diff on the page. */
const SHOWN_MAX = 50;

const VIEWS = [
  { value: 'waiting', title: 'Waiting', states: ['waiting'], none: 'No change is waiting for approval' },
  { value: 'canaries', title: 'Canaries', states: ['staged'], none: 'No key has a canary value' },
  {
    value: 'ended',
    title: 'Rolled back or outdated',
    states: ['ended', 'outdated'],
    none: 'Nothing is rolled back or outdated',
  },
] as const;

type View = (typeof VIEWS)[number];

const isIn = ({ states }: View, { State }: Change): boolean => states.some((state) => state === State);

/** `/ui/<dc>/approvals`: all proposals and canary values that the token may read. */
export function Page() {
  // With the parameter, this is not the request that the sidebar repeats only now and then.
  const answer = useAnswer('GET /v1/key-changes', { prefix: '' }).value;
  const { query } = address.value;
  const filter = query.get('filter') ?? '';
  const view = VIEWS.find(({ value }) => value === query.get('view')) ?? VIEWS[0];
  const matching = (answer.data ?? []).filter(({ Key, Author, AuthorName, Reason }) =>
    [Key, AuthorName || tokenName(Author), Reason].some((text) => text.toLowerCase().includes(filter.toLowerCase())),
  );
  const changes = matching.filter((change) => isIn(view, change));
  return (
    <>
      <PageHead title="Approvals" note="Proposals that await approval, and canary rollouts." />
      <FilterBar>
        <FilterField
          label="Filter changes"
          placeholder="Key, author, reason"
          value={filter}
          onInput={(text) => go(withQuery({ filter: text }), 'replace')}
        />
        <Choices
          label="State"
          value={view.value}
          onChange={(value) => go(withQuery({ view: value }), 'replace')}
          choices={VIEWS.map((one) => ({ ...one, count: matching.filter((change) => isIn(one, change)).length }))}
        />
      </FilterBar>
      <Answered answer={answer}>
        {() =>
          changes.length === 0 ? (
            <Empty title={filter === '' ? view.none : 'No change matches the filter'} />
          ) : (
            <Inbox key={view.value} changes={changes} view={view.value} />
          )
        }
      </Answered>
      {answer.isFiltered && <Filtered />}
    </>
  );
}

/** Changes are selected by their ID, so one that replaces a selected one is not selected. */
function Inbox({ changes, view }: { readonly changes: readonly Change[]; readonly view: View['value'] }) {
  const [ids, setIds] = useState<readonly string[]>([]);
  const shown = changes.slice(0, SHOWN_MAX);
  const selected = shown.filter(({ ID }) => ids.includes(ID));
  const areAll = selected.length === shown.length;
  const isOff = selected.length === 0 && 'Select changes first.';
  const boxOf = ({ ID, Key }: Change) => (
    <input
      type="checkbox"
      aria-label={`Select ${Key}`}
      checked={ids.includes(ID)}
      onChange={({ currentTarget }) => setIds(currentTarget.checked ? [...ids, ID] : ids.filter((id) => id !== ID))}
    />
  );
  return (
    <>
      <div class={styles.actions}>
        <Button onClick={() => setIds(areAll ? [] : shown.map(({ ID }) => ID))}>
          {areAll ? 'Select none' : `Select all ${shown.length}`}
        </Button>
        {view !== 'ended' && (
          <Button
            look="main"
            writes
            isOff={isOff}
            onClick={() => askStep(selected, view === 'waiting' ? 'approve' : 'release')}
          >
            {view === 'waiting' ? 'Approve selected' : 'Release selected'}
          </Button>
        )}
        <Button writes isOff={isOff} onClick={() => askStep(selected, view === 'canaries' ? 'takeBack' : 'withdraw')}>
          {view === 'canaries' ? 'Roll back selected' : 'Withdraw selected'}
        </Button>
      </div>
      <ul class={styles.changes} aria-label="Changes">
        {shown.map((change) => (
          <li key={change.ID}>
            <PendingChange change={change} isListed box={boxOf(change)} />
          </li>
        ))}
      </ul>
      {changes.length > shown.length && (
        <p class="note">
          These are the first {SHOWN_MAX} of {count(changes.length)}. Use the filter to find the others.
        </p>
      )}
    </>
  );
}
