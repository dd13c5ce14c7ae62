import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { AnswerTo } from '../../api/request';
import { chooseTime, timeRange } from '../../live/time-range';
import { Button } from '../../parts/button';
import { Choices } from '../../parts/choices';
import { FilterBar, FilterField } from '../../parts/filter-bar';
import { eventKey, nodeAddress } from '../../parts/event-group-line';
import { groupedEvents } from '../../parts/event-groups';
import type { EventRow } from '../../parts/event-line';
import { PageHead } from '../../parts/page-head';
import { Answered, Empty, Filtered, ProblemView } from '../../parts/state-view';
import { TimePicker } from '../../parts/time-range/time-picker';
import { usePaused } from '../../parts/use-paused';
import { address, go, withQuery } from '../../shell/router';
import { eventFilterOf, GROUPS, names, type EventFilter, type EventQuery, type Group } from './event-filter';
import { EventList } from './event-list';
import { useEarlier } from './use-earlier';
import { useEvents } from './use-events';

const LINES_MIN = 20;

const change = (changes: Readonly<Record<string, string>>): void => go(withQuery(changes), 'replace');

/** `/ui/<dc>/events`: who has changed what, and what has failed. */
export function Page() {
  const filter = { ...eventFilterOf(address.value.query), range: timeRange.value };
  const { query, answer, name } = useEvents({ ...filter, text: usePaused(filter.text) });
  return (
    <>
      <PageHead title="Events" />
      <Filters filter={filter} />
      <Answered answer={answer}>
        {(page) => (
          <Events key={JSON.stringify([query, name])} {...{ query, name, page }} isFiltered={answer.isFiltered} />
        )}
      </Answered>
    </>
  );
}

interface EventsProps {
  readonly query: EventQuery;
  /** Only events with this name are shown; '' for all. */
  readonly name: string;
  /** The newest, which follow the state. */
  readonly page: AnswerTo<'GET /v1/events'>;
  readonly isFiltered: boolean;
}

function Events({ query, name, page, isFiltered }: EventsProps) {
  const { Next } = page;
  const isMeant = (event: EventRow): boolean => name === '' || names(event, name);
  const newest = useMemo(() => page.Events.filter(isMeant), [page]);
  const earlier = useEarlier(query, Next, isMeant);
  const count = earlier.events.length;
  // A single failure can fill the first page.
  useEffect(() => {
    if (Next !== undefined && groupedEvents(newest, nodeAddress).length < LINES_MIN) void earlier.load();
  }, []);
  /** New events push others out of the first page, behind which the earlier ones begin. */
  const seen = useRef<readonly EventRow[]>([]);
  const events = useMemo(() => {
    seen.current = count === 0 ? newest : joined(newest, seen.current);
    return [...seen.current, ...earlier.events];
  }, [newest, count]);
  return (
    <>
      {events.length === 0 && !earlier.hasMore && <NoEvents />}
      {events.length === 0 && earlier.hasMore && !earlier.isLoading && <p>None of the latest events matches.</p>}
      <EventList events={events} hasMore={earlier.hasMore} />
      {earlier.problem && <ProblemView problem={earlier.problem} />}
      {earlier.hasMore && (
        <Button onClick={() => void earlier.load()} isOff={earlier.isLoading && 'Loading'}>
          Earlier events
        </Button>
      )}
      {isFiltered && <Filtered />}
    </>
  );
}

/** Each once. */
function joined(newest: readonly EventRow[], before: readonly EventRow[]): readonly EventRow[] {
  const known = new Set(newest.map(eventKey));
  return [...newest, ...before.filter((event) => !known.has(eventKey(event)))];
}

const Filters = ({ filter }: { readonly filter: EventFilter }) => (
  <FilterBar>
    <FilterField
      label="Filter events"
      placeholder="Service, node, ID, key/shop/, by:on-call"
      value={filter.text}
      onInput={(text) => change({ filter: text })}
    />
    <Choices
      label="Kind"
      value={filter.group}
      onChange={(kind) => change({ kind })}
      choices={[
        { value: '' as const, title: 'All' },
        ...Object.entries(GROUPS).map(([value, { title }]) => ({ value: value as Group, title })),
      ]}
    />
    <TimePicker usual="" />
  </FilterBar>
);

const NoEvents = () => (
  <Empty>
    <p>No event matches.</p>
    <Button onClick={() => (chooseTime({ since: '', until: '' }), change({ filter: '', kind: '' }))}>
      Show all events
    </Button>
  </Empty>
);
