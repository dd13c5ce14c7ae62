import { invalidQuery, type JournalQuery } from '@tribune/protocol';
import { after, comparePlaces, EVERYTHING, startOf, type Place } from '../format/place';
import type { Direction } from './steps';

const LIMIT_MAX = 1_000;
const CURSOR = /^(\d{1,15})\.(\d{1,10})$/;

/** What the revisions and the cursor of a query leave. Throws for a limit or cursor that is not valid. */
export function directionOf(query: JournalQuery): Direction {
  const { afterRevision = 0, throughRevision, limit, cursor, order } = query;
  if (!Number.isInteger(limit) || limit < 1 || limit > LIMIT_MAX)
    throw invalidQuery('limit', `must be 1 to ${LIMIT_MAX}`);
  const reverse = order === 'newestFirst';
  const from = startOf(afterRevision + 1);
  const to = throughRevision === undefined ? EVERYTHING.to : startOf(throughRevision + 1);
  if (cursor === undefined) return { span: { from, to }, reverse };
  const place = placeOf(cursor);
  return { span: reverse ? { from, to: least(to, place) } : { from: greatest(from, after(place)), to }, reverse };
}

export const cursorAt = ({ revision, position }: Place): string => `${revision}.${position}`;

export const least = (a: Place, b: Place): Place => (comparePlaces(a, b) < 0 ? a : b);
export const greatest = (a: Place, b: Place): Place => (comparePlaces(a, b) > 0 ? a : b);

function placeOf(cursor: string): Place {
  const [, revision, position] = CURSOR.exec(cursor) ?? [];
  if (revision === undefined) throw invalidQuery('cursor', 'is not one of the journal');
  return { revision: Number(revision), position: Number(position) };
}
