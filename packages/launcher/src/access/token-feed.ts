import { permissionDeniedReason, type FeedEvent, type FeedStream, type StateApi } from '@tribune/protocol';

/** Opens a feed with a token, and reports when a server rejects that token, at the start or later. */
export function tokenFeed(
  state: Pick<StateApi, 'feed'>,
  signal: AbortSignal,
  token: string,
  refused: (reason: string) => void,
): FeedStream {
  const fail = (error: unknown): never => {
    const reason = permissionDeniedReason(error);
    if (reason !== undefined) refused(reason);
    throw error;
  };
  async function* events(stream: FeedStream): AsyncGenerator<FeedEvent> {
    try {
      yield* stream;
    } catch (error) {
      fail(error);
    }
  }
  try {
    const stream = state.feed(signal, token);
    return {
      send: (request) => stream.send(request),
      close: () => stream.close(),
      [Symbol.asyncIterator]: () => events(stream),
    };
  } catch (error) {
    return fail(error);
  }
}
