import { allNamespaces } from '../../live/all-services';
import { useAnswer } from '../../live/answers';
import { seesAll } from '../../live/permissions';
import { groupedEvents, type EventGroup } from '../../parts/event-groups';
import { eventKey, EventGroupLine, nodeAddress } from '../../parts/event-group-line';
import type { EventRow } from '../../parts/event-line';
import { Section } from '../../parts/section';
import { Answered } from '../../parts/state-view';
import { places } from '../../shell/places';
import { href } from '../../shell/router';

const SHOWN = 8;
/** Some keys change all the time: they do not take the place of the others. */
const ASKED = 200;

function whatOf({ events }: EventGroup): string {
  const { Namespace, Subject, Node, ServiceID, Action, Author } = events[0]!;
  return [Namespace, Subject, Node, ServiceID, Action, Author.Description].join('\n');
}

/** The newest of those that say the same. */
function linesOf(events: readonly EventRow[]): readonly EventGroup[] {
  const newest = new Map<string, EventGroup>();
  for (const group of groupedEvents(events, nodeAddress))
    if (!newest.has(whatOf(group))) newest.set(whatOf(group), group);
  return [...newest.values()].slice(0, SHOWN);
}

/** The newest events: who has changed what. */
export function LatestChanges() {
  const answer = useAnswer('GET /v1/events', { limit: ASKED, ...allNamespaces() });
  const hasPage = places.some(({ name }) => name === 'events');
  return (
    <Section title="Latest changes" aside={hasPage && <a href={href('events')}>All events</a>}>
      <Answered answer={answer.value}>
        {({ Events, Next }) =>
          Events.length === 0 ? (
            <p class="quiet">{answer.value.isFiltered || !seesAll() ? 'None that your token may see' : 'None yet'}</p>
          ) : (
            <Changes newest={Events} hasMore={Next !== undefined} />
          )
        }
      </Answered>
    </Section>
  );
}

const justBefore = ({ Time }: EventRow): string => new Date(Date.parse(Time) - 1).toISOString();

interface ChangesProps {
  readonly newest: readonly EventRow[];
  readonly hasMore: boolean;
}

function Changes({ newest, hasMore }: ChangesProps) {
  const oldest = newest.at(-1)!;
  // One change can have thousands of events. What was before it is of interest, too.
  const isFilled = hasMore && linesOf(newest).length < SHOWN;
  const before = useAnswer(
    'GET /v1/events',
    isFilled ? { limit: ASKED, until: justBefore(oldest), ...allNamespaces() } : undefined,
  ).value.data;
  return (
    <ol>
      {linesOf([...newest, ...(before?.Events ?? [])]).map((group) => (
        <EventGroupLine
          key={eventKey(group.events[0]!)}
          group={group}
          isPart={hasMore && group.events.includes(oldest)}
        />
      ))}
    </ol>
  );
}
