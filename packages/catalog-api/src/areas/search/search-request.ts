import { SEARCH_LENGTH_MAX, SEARCH_LIMIT, SEARCH_LIMIT_MAX, SEARCHED, type Searched } from '@tribune/http-api';
import type { Query } from '@tribune/platform/http';
import { badRequest } from '@tribune/platform/http-error';
import { readCursor, type Cursor } from './cursor';
import { Needle } from './needle';
import { CURSOR_AREAS } from './search';

export interface SearchRequest {
  readonly needle: Needle;
  readonly searched: ReadonlySet<Searched>;
  /** The outputs of passing checks are left out. */
  readonly isFailingOnly: boolean;
  readonly limit: number;
  readonly cursor: Cursor | undefined;
}

export function searchRequest(query: Query): SearchRequest {
  const cursor = query.get('cursor');
  return {
    needle: needleOf(query.get('q')),
    searched: searchedOf(query.all('in')),
    isFailingOnly: query.has('failing'),
    limit: limitOf(query.get('limit')),
    cursor: cursor === '' ? undefined : readCursor(cursor, CURSOR_AREAS),
  };
}

function needleOf(text: string): Needle {
  if (text === '') throw badRequest('q: the text to look for is missing');
  if (text.length > SEARCH_LENGTH_MAX) throw badRequest(`q: longer than ${SEARCH_LENGTH_MAX} characters`);
  // What was no valid UTF-8 has been replaced by this character.
  if (text.includes('\ufffd')) throw badRequest('q: not valid UTF-8');
  if (/[\r\n]/.test(text)) throw badRequest('q: must be within one line');
  return new Needle(text);
}

function searchedOf(lists: readonly string[]): ReadonlySet<Searched> {
  const names = lists.flatMap((list) => list.split(',')).filter((name) => name !== '');
  const unknown = names.find((name) => !SEARCHED.includes(name as Searched));
  if (unknown !== undefined) throw badRequest(`in: ${JSON.stringify(unknown)} is none of ${SEARCHED.join(', ')}`);
  return new Set(names.length === 0 ? SEARCHED : (names as Searched[]));
}

function limitOf(text: string): number {
  if (text === '') return SEARCH_LIMIT;
  const limit = /^[0-9]{1,9}$/.test(text) ? Number(text) : 0;
  if (limit < 1 || limit > SEARCH_LIMIT_MAX) throw badRequest(`limit: not a number from 1 to ${SEARCH_LIMIT_MAX}`);
  return limit;
}
