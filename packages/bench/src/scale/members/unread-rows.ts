import type { FeedEvent, FeedRequest, FeedStream } from '@tribune/protocol';
import { encodeDeltas } from '@tribune/state-store';
import { DATABASE } from '../plan';

const NO_ROWS = encodeDeltas([]);

/**
 * Drops the rows of all services but the database after they have arrived. Servers notice no difference, but copies of them for
 * thousands of agents would take most of the load generator's memory.
 */
export function withoutUnreadRows(feed: FeedStream): FeedStream {
  const unread = new Set<number>();
  return {
    send(request: FeedRequest): void {
      const topic = request.kind === 'subscribe' ? request.topic : undefined;
      if (request.kind === 'subscribe' && topic?.kind === 'service' && topic.service !== DATABASE)
        unread.add(request.id);
      feed.send(request);
    },
    close: () => feed.close(),
    async *[Symbol.asyncIterator](): AsyncIterator<FeedEvent> {
      for await (const event of feed)
        yield 'rows' in event && unread.has(event.id) ? { ...event, rows: NO_ROWS } : event;
    },
  };
}
