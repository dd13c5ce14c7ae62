import { serverError } from '@tribune/platform/http-error';
import type { FeedEvent, StateApi } from '@tribune/protocol';

export interface StateChunk {
  readonly revision: number;
  readonly rows: Uint8Array;
}

/**
 * Reads the whole state at one revision, `revision` or later, in chunks. It subscribes to all topics and unsubscribes after
 * the initial snapshot, which is consistent and does not block writes.
 */
export async function* readState(
  state: Pick<StateApi, 'feed'>,
  revision: number,
  signal: AbortSignal,
): AsyncGenerator<StateChunk> {
  const done = new AbortController();
  const feed = state.feed(AbortSignal.any([signal, done.signal]));
  const subscribe = (): void => feed.send({ kind: 'subscribe', id: 1, topic: { kind: 'all' }, fromRevision: 0 });
  try {
    // This server may have to catch up first.
    feed.send({ kind: 'await', revision });
    let isSubscribed = false;
    let hasBegun = false;
    for await (const event of feed) {
      if (!isSubscribed && event.kind === 'progress' && event.revision >= revision) {
        isSubscribed = true;
        subscribe();
      }
      if (event.kind !== 'snapshot') continue;
      if (event.first && hasBegun) throw serverError('the state was replaced during the snapshot, try again');
      hasBegun = true;
      yield chunkOf(event);
      if (event.last) return;
    }
    throw serverError('lost the connection to the server during the snapshot');
  } finally {
    done.abort();
  }
}

const chunkOf = ({ revision, rows }: Extract<FeedEvent, { kind: 'snapshot' }>): StateChunk => ({ revision, rows });
