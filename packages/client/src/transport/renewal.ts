import type { ApiPath } from '../api/types';
import type { Answer } from './answer';
import { type Request, SUPERSEDED } from './request';
import type { Transport } from './transport';

/** A renewal that has no response after this time is sent once more. */
const PATIENCE_MS = 1_500;
const COPIES_MAX = 6;

/**
 * Sends a renewal. Its connection may lead to an agent that has vanished, as may all others in the pool, so copies follow on new
 * connections. The first request stays open until its time limit, since the agent may only be slow.
 */
export async function sendRenewal(
  transport: Transport,
  path: ApiPath,
  { query, signal: outer }: Pick<Request, 'query'> & { readonly signal: AbortSignal },
): Promise<Answer> {
  outer.throwIfAborted();
  const ending = new AbortController();
  const abort = (): void => ending.abort(outer.reason);
  const request = { method: 'PUT', query, isRepeatable: true, isUrgent: true, signal: ending.signal } as const;
  let timer: NodeJS.Timeout | undefined;
  let copies = 0;
  outer.addEventListener('abort', abort);
  try {
    return await new Promise((resolve, reject) => {
      transport.send(path, request).then(resolve, reject);
      timer = setInterval(() => {
        if (++copies === COPIES_MAX) clearInterval(timer);
        transport.attempt(path, { ...request, needsNewConnection: true }).then(resolve, () => undefined);
      }, PATIENCE_MS);
    });
  } finally {
    clearInterval(timer);
    outer.removeEventListener('abort', abort);
    ending.abort(SUPERSEDED);
  }
}
