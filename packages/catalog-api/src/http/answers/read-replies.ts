import type { Freshness, GrantedRead } from '@tribune/pipeline';
import { indexHeaders } from '../index-headers';
import type { Reply } from '../reply';
import type { CachedResponse } from './cached-response';
import { HIDDEN_ROWS } from './read-access';
import { isToldOfHidden } from '../../core/calls/read-access';

/**
 * Says which headers a route has, as in Consul.
 *
 * - `kv`: responses have the index headers, and errors do not.
 * - `session`: errors have them, too.
 * - `discovery`: responses also have `X-Consul-Effective-Consistency`.
 * - `plain`: only errors have the index headers.
 */
export type Family = 'kv' | 'session' | 'discovery' | 'plain';

const NO_BODY = { kind: 'none' } as const;

/** With `?cached`, Consul serves these routes from its streaming backend, which does not report hidden rows. */
const STREAMED: ReadonlySet<string> = new Set(['/v1/health/service/', '/v1/health/connect/']);

/** Returns the same object for equal replies, so that their encoded form can be reused. `ageMs` is for cache hits. */
export function replyOf(
  response: CachedResponse,
  { options, freshness, grant }: GrantedRead,
  route: string,
  { family, cacheable }: { readonly family: Family; readonly cacheable?: boolean },
  ageMs: number,
): Reply {
  if (response.isFiltered) grant.noteLacks?.(response.lacks);
  const consistency = family === 'discovery' ? options.consistency : '';
  const ageS = !options.cached || !cacheable ? undefined : options.isLocal ? Math.floor(ageMs / 1000) : 'MISS';
  const isFiltered = response.isFiltered && !(options.cached && STREAMED.has(route)) && isToldOfHidden(grant);
  const form = ageS === undefined && !isFiltered ? consistency : `${consistency} ${ageS} ${isFiltered}`;
  const last = response.replied;
  if (last?.form === form && isSame(last.freshness, freshness)) return last.reply;
  const headers = [...response.headers];
  if (family !== 'plain') headers.push(...indexHeaders(response.reportedIndex, freshness));
  if (consistency !== '') headers.push('X-Consul-Effective-Consistency', consistency);
  if (ageS !== undefined) headers.push('X-Cache', ...(ageS === 'MISS' ? [ageS] : ['HIT', 'Age', String(ageS)]));
  if (isFiltered) headers.push(...HIDDEN_ROWS);
  const body = response.byteLength === 0 ? NO_BODY : ({ kind: 'shared', bytes: response } as const);
  response.replied = { form, freshness, reply: { status: response.status, headers, body } };
  return response.replied.reply;
}

const isSame = (one: Freshness, other: Freshness): boolean =>
  one.knownLeader === other.knownLeader && one.lastContactMs === other.lastContactMs;

/** Fields that Consul adds to some bodies. */
export const queryMetaJson = (index: number, freshness: Freshness, consistency: string): Record<string, unknown> => ({
  Index: index,
  LastContact: freshness.lastContactMs,
  KnownLeader: freshness.knownLeader,
  ConsistencyLevel: consistency,
  NotModified: false,
  Backend: 0,
  ResultsFilteredByACLs: false,
});
