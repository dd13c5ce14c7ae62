import type { TribuneError, TribuneErrorCode } from '../errors';
import { Backoff } from './backoff';
import type { TransportSettings } from './transport';

const LONGEST_PAUSE_MS = 1_000;

const hasCode =
  (...codes: readonly TribuneErrorCode[]) =>
  (error: unknown): boolean =>
    codes.includes((error as TribuneError).code);

/** The request was not executed, and may succeed later. */
const isDeferred = hasCode('UNREACHABLE', 'NO_LEADER', 'BUSY');

const isUnanswered = hasCode('INTERRUPTED', 'TIMEOUT');

/** The request may have been executed, or may still be. */
export const isInDoubt = hasCode('INTERRUPTED', 'TIMEOUT', 'SERVER_ERROR');

/** The same request will fail later, too. */
export const isRefused = hasCode('FORBIDDEN', 'NOT_FOUND', 'REFUSED', 'INVALID', 'UNSUPPORTED');

export interface RetryOptions {
  /** A second copy does no harm, even if it arrives late. With `unanswered`, an error of a server is final. */
  readonly isRepeatable?: boolean | 'unanswered';
  readonly signal?: AbortSignal | undefined;
}

/** Repeats an attempt at all addresses while that does no harm and there is time. */
export async function retried<T>(
  { addresses, timeoutMs }: TransportSettings,
  attempt: () => Promise<T>,
  { isRepeatable = false, signal }: RetryOptions = {},
): Promise<T> {
  const endMs = performance.now() + timeoutMs;
  const backoff = new Backoff(LONGEST_PAUSE_MS);
  const isWorthRepeating = isRepeatable === 'unanswered' ? isUnanswered : isInDoubt;
  for (let count = 1; ; count++) {
    try {
      return await attempt();
    } catch (error) {
      signal?.throwIfAborted();
      if (performance.now() >= endMs || !(isDeferred(error) || (isRepeatable && isWorthRepeating(error)))) throw error;
    }
    if (count % addresses.length === 0) await backoff.pause(signal);
    signal?.throwIfAborted();
  }
}
