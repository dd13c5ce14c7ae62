import { quoteGo } from '@tribune/http-api';
import type { Query } from '@tribune/platform/http';
import { badRequest } from '@tribune/platform/http-error';
import { parseSpan } from '../journal/moment';

const MIN_MS = 60_000;
const MAX_MS = 7 * 24 * 60 * MIN_MS;

/** The parameter `span`: how far a timeline goes back. Milliseconds. */
export function spanOf(query: Query, whenMissing: string): number {
  const text = query.get('span') || whenMissing;
  const spanMs = parseSpan(text) ?? 0;
  if (spanMs < MIN_MS || spanMs > MAX_MS)
    throw badRequest(`Invalid span ${quoteGo(text)}: it must be a duration from 1m to 7d, such as 6h`);
  return spanMs;
}
