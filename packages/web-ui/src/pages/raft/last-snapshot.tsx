import type { ComponentChildren } from 'preact';
import { useAnswer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { SAVED_SNAPSHOT } from '../../parts/event-line';
import { Since } from '../../parts/time';

/** When one was saved. Undefined for a token that may not know it. */
export function useLastSnapshot(): ComponentChildren {
  const { data, isFiltered } = useAnswer('GET /v1/events', { subject: SAVED_SNAPSHOT, limit: 1 }).value;
  if (!data || isFiltered || missing('operator', 'read')) return undefined;
  const [last] = data.Events;
  return last ? (
    <>
      <Since at={last.Time} /> ago
    </>
  ) : (
    'No recent snapshot'
  );
}
