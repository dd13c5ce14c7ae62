import type { KnownReach } from '@tribune/http-api';
import { HttpError, serverError } from '@tribune/platform/http-error';
import { httpErrorOf } from '../http-error';
import { askServers, text, type Reply } from '../reply';
import type { Answer, Freshness } from './answer';
import { HIDDEN_ROWS, isToldOfHidden } from './read-access';
import type { GrantedRead, ReadRequest, ReadSpec } from './read-request';

export const FRESH: Freshness = { knownLeader: true, lastContactMs: 0 };
const NO_BODY = { kind: 'none' } as const;

/** The same object for equal replies, so that the encoded response can be reused. `ageMs` is for cache hits. */
export function replyOf(request: GrantedRead, answer: Answer, freshness: Freshness, ageMs: number): Reply {
  const { spec, options } = request;
  if (options.cached) return newReply(request, answer, freshness, ageMs);
  const consistency =
    (spec.family === 'discovery' ? options.consistency : '') + (tellsFiltered(request, answer) ? '-' : '');
  const last = answer.replied;
  if (last?.consistency === consistency && isSame(last.freshness, freshness)) return last.reply;
  const reply = newReply(request, answer, freshness);
  answer.replied = { consistency, freshness, reply };
  return reply;
}

function isSame(one: Freshness, other: Freshness): boolean {
  return one.knownLeader === other.knownLeader && one.lastContactMs === other.lastContactMs;
}

/** With `?cached`, Consul serves these routes from its streaming backend, which does not report hidden rows. */
const STREAMED: ReadonlySet<string> = new Set(['/v1/health/service/', '/v1/health/connect/']);

function tellsFiltered({ call, grant, options }: GrantedRead, { isFiltered }: Answer): boolean {
  return isFiltered && !(options.cached && STREAMED.has(call.route)) && isToldOfHidden(grant);
}

function newReply(request: GrantedRead, answer: Answer, freshness: Freshness, ageMs = 0): Reply {
  const { spec, options, isHit } = request;
  const headers = [...answer.headers, ...(spec.family === 'plain' ? [] : indexHeaders(answer.index, freshness))];
  if (spec.family === 'discovery') headers.push('X-Consul-Effective-Consistency', options.consistency);
  if (options.cached && spec.cacheable)
    headers.push('X-Cache', isHit ? 'HIT' : 'MISS', ...(isHit ? ['Age', String(Math.floor(ageMs / 1000))] : []));
  if (tellsFiltered(request, answer)) headers.push(...HIDDEN_ROWS);
  return {
    status: answer.status,
    headers,
    body: answer.byteLength === 0 ? NO_BODY : { kind: 'shared', bytes: answer },
  };
}

export function indexHeaders(index: number, freshness: Freshness): string[] {
  return [
    'X-Consul-Index',
    String(index),
    'X-Consul-Knownleader',
    String(freshness.knownLeader),
    'X-Consul-Lastcontact',
    String(freshness.lastContactMs),
    'X-Consul-Query-Backend',
    'blocking-query',
  ];
}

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

const NOTHING_KNOWN = indexHeaders(1, { knownLeader: false, lastContactMs: 0 });

export function fail(family: ReadSpec['family'], thrown: unknown, reach?: KnownReach): never {
  throw readError(family, thrown, reach) ?? thrown;
}

function readError(family: ReadSpec['family'], thrown: unknown, reach?: KnownReach): HttpError | undefined {
  const error = httpErrorOf(thrown);
  if (!error || family === 'kv' || (error.status !== 404 && reach?.refusesWithoutIndex)) return error;
  return new HttpError(error.status, error.message, { ...error.detail, cause: error.cause, headers: NOTHING_KNOWN });
}

export function failureReply({ call, spec }: ReadRequest, thrown: Error): Reply {
  const { status, message, detail } = readError(spec.family, thrown, call.reach) ?? serverError(thrown.message);
  return text(status, message, detail.headers);
}

/** A server takes over a blocking query. If the token has changed, it answers at once, as it does for its own clients. */
export function handedOver({ call: { url }, permit }: GrantedRead, leftMs: number): Reply {
  const first = permit?.isTokenCurrent ? `wait=${Math.max(1, Math.round(leftMs))}ms` : 'index=0';
  // Of repeated parameters, the first one counts.
  return askServers(url.replace('?', `?${first}&`));
}
