import type { ApiPath } from '../api/types';
import type { TribuneError } from '../errors';
import type { OpenWatch } from '../transport/transport';
import type { Answer } from './answer';
import type { Request } from './request';
import type { Requests } from './requests';

/** A single connection that a network has silently dropped is noticed after this time. */
const WAIT_MS = 60_000;

/**
 * Returns a watch that sends one blocking query after another. Its first query does not wait, because after a failure the servers
 * may have been set up anew, and would wait for an index that is far away.
 */
export function blockingQueries<T>(
  requests: Requests,
  path: ApiPath,
  request: Request,
  read: (answer: Answer) => T,
): OpenWatch<T> {
  let needsNewConnection = false;
  return async function* () {
    try {
      for (let index: string | undefined; ;) {
        const waiting = index && { waitMs: WAIT_MS };
        const query = { ...request.query, index };
        const answer = await requests.send(path, { ...request, ...waiting, needsNewConnection, query });
        ({ index } = answer);
        yield read(answer);
      }
    } catch (error) {
      // The other connections of the pool may be as silent.
      needsNewConnection = !needsNewConnection && (error as TribuneError).code === 'TIMEOUT';
      throw error;
    }
  };
}
