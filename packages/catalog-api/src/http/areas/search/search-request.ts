import { SEARCH_LENGTH_MAX, SEARCH_LIMIT, SEARCH_LIMIT_MAX, SEARCHED, type Searched } from '@tribune/http-api';
import type { Query } from '@tribune/platform/http';
import { badRequest } from '@tribune/platform/http-error';
import { readCursor, type Cursor } from './cursor';
import { Needle } from './needle';
import { cursorAreas } from './search';

export interface SearchRequest {
  readonly needles: readonly Needle[];
  readonly searched: ReadonlySet<Searched>;
  /** The outputs of passing checks are left out. */
  readonly isFailingOnly: boolean;
  readonly isExactFirst: boolean;
  readonly limit: number;
  readonly cursor: Cursor | undefined;
}

export function searchRequest(query: Query): SearchRequest {
  const cursor = query.get('cursor');
  const isExactFirst = query.has('exact-first');
  return {
    needles: needlesOf(query.get('q'), query.has('words')),
    searched: searchedOf(query.all('in')),
    isFailingOnly: query.has('failing'),
    isExactFirst,
    limit: limitOf(query.get('limit')),
    cursor: cursor === '' ? undefined : readCursor(cursor, cursorAreas(isExactFirst)),
  };
}

/** Each word is a further look at every text. */
const WORDS_MAX = 8;

/** The last word has all the rest, so that a pasted sentence is found however long it is. */
function wordsOf(text: string): readonly string[] {
  const words = [...text.matchAll(/\S+/g)].slice(0, WORDS_MAX);
  return words.map(({ 0: word, index }, at) => (at < WORDS_MAX - 1 ? word : text.slice(index).trimEnd()));
}

function needlesOf(text: string, isWords: boolean): readonly Needle[] {
  const words = isWords ? wordsOf(text) : [text];
  if (!words[0]) throw badRequest('q: the text to look for is missing');
  if (text.length > SEARCH_LENGTH_MAX) throw badRequest(`q: longer than ${SEARCH_LENGTH_MAX} characters`);
  // What was no valid UTF-8 has been replaced by this character.
  if (text.includes('\ufffd')) throw badRequest('q: not valid UTF-8');
  if (/[\r\n]/.test(text)) throw badRequest('q: must be within one line');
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
