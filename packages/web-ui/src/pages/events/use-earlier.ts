import { useState } from 'preact/hooks';
import { problemOf, type Problem } from '../../api/problem';
import { call, type AnswerTo } from '../../api/request';
import { groupedEvents } from '../../parts/event-groups';
import { nodeAddress } from '../../parts/event-group-line';
import type { EventRow } from '../../parts/event-line';
import type { EventQuery } from './event-filter';

type EventPage = AnswerTo<'GET /v1/events'>;

/** Of one request. A single change can have thousands of events. */
const PAGE = 1_000;
/** So many more lines one click shows, unless that takes too many requests. */
const LINES = 50;
const PAGES_MAX = 10;

/** Further pages, on request. They are about the past, and do not change. */
export function useEarlier(query: EventQuery, first: string | undefined, isMeant: (event: EventRow) => boolean) {
  const eventsOf = (some: readonly EventPage[]): readonly EventRow[] =>
    some.flatMap(({ Events }) => Events).filter(isMeant);
  const [pages, setPages] = useState<readonly EventPage[]>([]);
  const [problem, setProblem] = useState<Problem>();
  const [isLoading, setLoading] = useState(false);
  const cursor = pages.length === 0 ? first : pages.at(-1)!.Next;
  const load = async (): Promise<void> => {
    setLoading(true);
    const found: EventPage[] = [];
    try {
      for (let next = cursor; next !== undefined && found.length < PAGES_MAX; next = found.at(-1)!.Next) {
        found.push(await call('GET /v1/events', { ...query, limit: PAGE, cursor: next }));
        setPages([...pages, ...found]);
        if (groupedEvents(eventsOf(found), nodeAddress).length >= LINES) break;
      }
      setProblem(undefined);
    } catch (error) {
      setProblem(problemOf(error));
    }
    setLoading(false);
  };
  return { events: eventsOf(pages), hasMore: cursor !== undefined, problem, isLoading, load };
}
