import { isDeepStrictEqual } from 'node:util';
import { Backoff, pause } from './backoff';
import { isRefused } from './retry';
import type { Listing, OpenWatch, TransportSettings } from './transport';

/** Changes within this time are seen together. */
const INTERVAL_MS = 100;
const LONGEST_PAUSE_MS = 10_000;

/** Returns a watch of the rows alone. An error of `rowsOf` is handled like one of the watch. */
export const mapped = <Row>(
  open: OpenWatch<Listing<Row>>,
  rowsOf: (listing: Listing<Row>) => Row[] | Promise<Row[]>,
): OpenWatch<Row[]> =>
  async function* () {
    for await (const listing of open()) yield await rowsOf(listing);
  };

export interface Resumption {
  readonly signal: AbortSignal | undefined;
  readonly longestPauseMs: number;
  /** Gets each error, and throws it unless another attempt is to follow. */
  failed(error: unknown): void;
}

/** Yields what a stream yields, and opens it again whenever it ends or fails, until the signal is aborted. */
export async function* resumed<T>(open: OpenWatch<T>, resumption: Resumption): AsyncGenerator<T, void, undefined> {
  const { signal } = resumption;
  for (const backoff = new Backoff(resumption.longestPauseMs); !signal?.aborted; await backoff.pause(signal))
    try {
      for await (const value of open()) {
        backoff.reset();
        yield value;
      }
    } catch (error) {
      if (!signal?.aborted) resumption.failed(error);
    }
}

/**
 * Yields the state of a watch, now and whenever it changes, until the signal is aborted. Lost connections and faults of servers only
 * delay it. An error is thrown only if the first request is refused, because the request is then wrong.
 */
export async function* follow<T>(
  { onWarning }: TransportSettings,
  open: OpenWatch<T>,
  signal: AbortSignal | undefined,
): AsyncGenerator<T, void, undefined> {
  let known: { readonly value: T } | undefined;
  const failed = (error: unknown): void => {
    if (!known && isRefused(error)) throw error;
    onWarning(error as Error);
  };
  let askedMs = performance.now();
  for await (const value of resumed(open, { signal, failed, longestPauseMs: LONGEST_PAUSE_MS })) {
    if (!known || !isDeepStrictEqual(value, known.value)) {
      known = { value };
      yield value;
    }
    await pause(Math.max(0, askedMs + INTERVAL_MS - performance.now()), signal);
    if (signal?.aborted) return;
    askedMs = performance.now();
  }
}
