import type { FeedEvent, FeedRequest, FeedStream } from '@tribune/protocol';
import { encodeDeltas } from '@tribune/state-store';
import { DATABASE } from '../plan';

const NO_ROWS = encodeDeltas([]);

/**
 * Drops the rows of all services but the database after they have arrived. Servers notice no difference, but copies of them for
 * thousands of agents would take most of the load generator's memory. `onChange` is called for each change of any service.
 */
export function withoutUnreadRows(feed: FeedStream, onChange: () => void): FeedStream {
  const [services, unread] = [new Set<number>(), new Set<number>()];
  return {
    send(request: FeedRequest): void {
      if (request.kind === 'subscribe' && request.topic.kind === 'service') {
        services.add(request.id);
        if (request.topic.service !== DATABASE) unread.add(request.id);
      }
      feed.send(request);
    },
    close: () => feed.close(),
    async *[Symbol.asyncIterator](): AsyncIterator<FeedEvent> {
      for await (const event of feed) {
        if (event.kind === 'deltas' && services.has(event.id)) onChange();
        yield 'rows' in event && unread.has(event.id) ? { ...event, rows: NO_ROWS } : event;
      }
    },
  };
}
