import { SEARCH_LENGTH_MAX, SEARCH_LIMIT, SEARCH_LIMIT_MAX, SEARCHED, type Searched } from '@tribune/http-api';
import type { Query } from '@tribune/platform/http';
import { badRequest } from '@tribune/platform/http-error';
import { readCursor, type Cursor } from './cursor';
import { Needle } from './needle';
import { CURSOR_AREAS } from './search';

export interface SearchRequest {
  readonly needles: readonly Needle[];
  readonly searched: ReadonlySet<Searched>;
  /** The outputs of passing checks are left out. */
  readonly isFailingOnly: boolean;
  readonly limit: number;
  readonly cursor: Cursor | undefined;
}

export function searchRequest(query: Query): SearchRequest {
  const cursor = query.get('cursor');
  return {
    needles: needlesOf(query.get('q'), query.has('words')),
    searched: searchedOf(query.all('in')),
    isFailingOnly: query.has('failing'),
    limit: limitOf(query.get('limit')),
    cursor: cursor === '' ? undefined : readCursor(cursor, CURSOR_AREAS),
  };
}

/** Each word is a further look at every text. */
const WORDS_MAX = 8;

function needlesOf(text: string, isWords: boolean): readonly Needle[] {
  const words = isWords ? text.split(/\s+/).filter(Boolean) : [text];
  if (!words[0]) throw badRequest('q: the text to look for is missing');
  if (text.length > SEARCH_LENGTH_MAX) throw badRequest(`q: longer than ${SEARCH_LENGTH_MAX} characters`);
  // What was no valid UTF-8 has been replaced by this character.
  if (text.includes('\ufffd')) throw badRequest('q: not valid UTF-8');
  if (/[\r\n]/.test(text)) throw badRequest('q: must be within one line');
  if (words.length > WORDS_MAX) throw badRequest(`q: more than ${WORDS_MAX} words`);
  return words.map((word) => new Needle(word));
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
