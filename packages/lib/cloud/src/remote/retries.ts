import { foregroundClock, sleep } from '@tribune/platform/clock';

const ATTEMPTS_MAX = 4;
const FIRST_PAUSE_MS = 250;
const LOST_CONNECTION: readonly string[] = ['ECONNRESET', 'ECONNREFUSED', 'EPIPE', 'ETIMEDOUT', 'EAI_AGAIN'];

/** Retries a request with backoff. Cloud services respond with 500, 503 and throttling errors in normal operation. */
export async function withRetries<T>(send: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await send();
    } catch (error) {
      if (attempt === ATTEMPTS_MAX || !isTransient(error)) throw error;
      await sleep(foregroundClock, FIRST_PAUSE_MS * 2 ** (attempt - 1));
    }
  }
}

function isTransient(error: unknown): boolean {
  const { status, code = '', message } = error as NodeJS.ErrnoException & { readonly status?: number };
  if (status === undefined) return LOST_CONNECTION.includes(code);
  return status >= 500 || status === 429 || status === 408 || /Throttling|Rate exceeded/.test(message);
}
