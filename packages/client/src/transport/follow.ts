import { isDeepStrictEqual } from 'node:util';
import type { ApiPath } from '../api/types';
import type { TribuneError } from '../errors';
import type { Answer } from './answer';
import { Backoff, pause } from './backoff';
import { isRefused } from './failure';
import type { Request } from './request';
import type { Transport } from './transport';

/** A connection that a network has silently dropped is noticed after this time. */
const WAIT_MS = 60_000;
/** Between the beginnings of two queries: changes in quick succession are seen together. */
const INTERVAL_MS = 100;
const LONGEST_PAUSE_MS = 10_000;

/**
 * What `read` makes of the answer, now and whenever that changes, until the signal is aborted. Lost connections and faults of
 * servers only delay it. An error is thrown only if the first request is refused: then the request is wrong.
 */
export async function* follow<T>(
  transport: Transport,
  path: ApiPath,
  request: Request,
  read: (answer: Answer) => T,
): AsyncGenerator<T, void, undefined> {
  const { signal, query } = request;
  const backoff = new Backoff(LONGEST_PAUSE_MS);
  let known: { readonly value: T } | undefined;
  let index: string | undefined;
  let needsNewConnection = false;
  while (!signal?.aborted) {
    const startMs = performance.now();
    let value: T;
    try {
      const waiting = index && { waitMs: WAIT_MS };
      const answer = await transport.attempt(path, {
        ...request,
        ...waiting,
        needsNewConnection,
        query: { ...query, index },
      });
      value = read(answer);
      index = answer.index;
    } catch (error) {
      if (signal?.aborted) return;
      if (!known && isRefused(error as TribuneError)) throw error;
      transport.settings.onWarning(error as Error);
      // The other connections of the pool may be as silent.
      needsNewConnection = !needsNewConnection && (error as TribuneError).code === 'TIMEOUT';
      // The next server may have been set up anew, and would wait for an index that is far away.
      index = undefined;
      await backoff.pause(signal);
      continue;
    }
    backoff.reset();
    if (!known || !isDeepStrictEqual(value, known.value)) {
      known = { value };
      yield value;
    }
    await pause(Math.max(0, startMs + INTERVAL_MS - performance.now()), signal);
  }
}
