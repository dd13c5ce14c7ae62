import { VERSIONS, VERSIONS_MAX } from '@tribune/http-api';
import type { Query } from '@tribune/platform/http';
import { badRequest } from '@tribune/platform/http-error';
import type { Call } from '../../call';
import { revisionOf, timeIn } from './moment';
import type { Moment } from '../../../core/history/past-table';
import type { VersionQuery } from '../../../core/history/row-history';
import type { Reader } from '../../../core/history/row-journal';

/** Which versions `?history` lists. */
export function versionQuery(query: Query): VersionQuery {
  const limit = query.has('limit') ? revisionOf('limit', query.get('limit')) : VERSIONS;
  if (limit < 1 || limit > VERSIONS_MAX) throw badRequest(`Invalid limit: it must be 1 to ${VERSIONS_MAX}`);
  return { limit, before: query.has('before') ? revisionOf('before', query.get('before')) : undefined };
}

/** `?revision=` or `?at=` */
export const pastMoment = (query: Query, nowMs: number): Moment =>
  query.has('revision')
    ? { revision: revisionOf('revision', query.get('revision')) }
    : timeIn('at', query.get('at'), nowMs);

export const readerOf = (call: Call): Reader => ({ token: call.caller.token, signal: call.signal });
