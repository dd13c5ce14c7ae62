import { allNamespaces } from '../../live/all-services';
import { useAnswer } from '../../live/answers';
import { timesOf, type TimeRange } from '../../live/time-span';
import type { Trouble } from './trouble';

const EVERY_MS = 5_000;
const MINUTE_MS = 60_000;
const WEEK_MINUTES = 7 * 24 * 60;

/** Undefined while it is not known, and where the servers do not tell it. */
export const useTrouble = (span: string, everyMs = EVERY_MS): Trouble | undefined =>
  useAnswer('GET /v1/health/timeline/instances', { span, ...allNamespaces() }, { everyMs }).value.data;

/** The same for a time that may be over. */
export function useTroubleIn(range: TimeRange, usual: string): Trouble | undefined {
  const { since, until } = range;
  const { startMs, endMs } = timesOf(range, usual, Date.now());
  const minutes = Math.min(WEEK_MINUTES, Math.max(1, Math.ceil((endMs - startMs) / MINUTE_MS)));
  // A span that ends now has the same name each time, so that the answer is kept.
  const isLive = until === '' && !since.includes('T');
  const asked = { span: isLive ? since || usual : `${minutes}m`, until: until || undefined, ...allNamespaces() };
  return useAnswer('GET /v1/health/timeline/instances', asked, { everyMs: EVERY_MS }).value.data;
}
