import { useLayoutEffect, useState } from 'preact/hooks';
import type { Problem } from '../api/problem';
import type { ParametersOf } from '../api/request';
import { useAnswer } from '../live/answers';
import type { Found } from './search-results';

const RESULTS = 100;
const OPTIONS = { everyMs: 60_000 };

interface Pages {
  readonly results: readonly Found[];
  /** The last page has arrived, or there are enough results. */
  readonly isReady: boolean;
  /** There can be more results. */
  readonly isCut: boolean;
  readonly problem: Problem | undefined;
}

interface Earlier {
  /** The search that they belong to. */
  readonly of: string | undefined;
  readonly results: readonly Found[];
  readonly cursor?: string;
}

const NONE: Earlier = { of: undefined, results: [] };

/** A large or busy server ends a page after a second, however little it has found. This asks on until it has enough. */
export function useSearchPages(query: ParametersOf<'GET /v1/search'> | undefined): Pages {
  const [kept, keep] = useState(NONE);
  const of = JSON.stringify(query);
  const earlier = kept.of === of ? kept : NONE;
  const asked = query && { ...query, limit: RESULTS, cursor: earlier.cursor };
  const { data, problem } = useAnswer('GET /v1/search', asked, OPTIONS).value;
  const results = [...earlier.results, ...(data?.Results ?? [])];
  const cursor = results.length < RESULTS ? data?.Cursor : '';
  useLayoutEffect(() => void (cursor && keep({ of, results, cursor })), [of, cursor]);
  return { results, isReady: cursor === '', isCut: cursor === '' && data?.Cursor !== '', problem };
}
