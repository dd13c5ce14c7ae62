import { retried } from './retry';
import type { RenewalCopy, TransportSettings } from './transport';

/** A renewal that has no response after this time is sent once more. */
const PATIENCE_MS = 1_500;
const COPIES_MAX = 6;

/** A request that is aborted for this reason is no longer needed, which says nothing about its address. */
export const SUPERSEDED = new Error('Another copy of the request has ended');

/**
 * Sends a renewal. Its agent may have vanished, so copies follow before the time limit has passed. The first request stays open
 * meanwhile, since the agent may only be slow.
 */
export async function sendRenewal<T>(
  settings: TransportSettings,
  send: (copy: RenewalCopy) => Promise<T>,
  outer: AbortSignal,
): Promise<T> {
  outer.throwIfAborted();
  const ending = new AbortController();
  const { signal } = ending;
  const abort = (): void => ending.abort(outer.reason);
  let timer: NodeJS.Timeout | undefined;
  let number = 0;
  outer.addEventListener('abort', abort);
  try {
    return await new Promise((resolve, reject) => {
      retried(settings, () => send({ number: 0, signal }), { isRepeatable: true, signal }).then(resolve, reject);
      timer = setInterval(() => {
        if (++number === COPIES_MAX) clearInterval(timer);
        send({ number, signal }).then(resolve, () => undefined);
      }, PATIENCE_MS);
    });
  } finally {
    clearInterval(timer);
    outer.removeEventListener('abort', abort);
    ending.abort(SUPERSEDED);
  }
}
