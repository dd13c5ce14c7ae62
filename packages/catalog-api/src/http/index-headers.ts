import type { KnownReach } from '@tribune/http-api';
import type { Freshness } from '@tribune/pipeline';
import { HttpError } from '@tribune/platform/http-error';
import { httpErrorOf } from './http-error';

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

const NOTHING_KNOWN = indexHeaders(1, { knownLeader: false, lastContactMs: 0 });

/** Returns the error of a read with the index headers. */
export function readError(thrown: unknown, { refusesWithoutIndex }: KnownReach): unknown {
  const error = httpErrorOf(thrown);
  if (!error || (error.status !== 404 && refusesWithoutIndex)) return thrown;
  return new HttpError(error.status, error.message, { ...error.detail, cause: error.cause, headers: NOTHING_KNOWN });
}
