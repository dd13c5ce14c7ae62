import { parseGoDuration } from '@tribune/http-api';
import { LINEARIZABLE, type ReadOptions } from '@tribune/pipeline';
import { badRequest } from '@tribune/platform/http-error';
import type { Call } from './call';

/** Reads `stale consistent leader cached max_stale wait index`. Errors are found in the same order as in Consul. */
export function readOptions(call: Call, discoveryMaxStaleMs: number): ReadOptions {
  const { query } = call;
  checkCacheControl(call);
  if (query.size === 0) return discoveryMaxStaleMs > 0 ? discoveryDefault(call, discoveryMaxStaleMs) : LINEARIZABLE;
  const consistent = query.has('consistent');
  const cached = query.has('cached');
  const maxStaleMs = maxStale(query.get('max_stale'));
  let stale = query.has('stale') || maxStaleMs > 0;
  let bound = maxStaleMs > 0 ? maxStaleMs : Infinity;
  if (!stale && !consistent && !cached && !query.has('leader') && discoveryMaxStaleMs > 0 && call.reach.isDiscovery) {
    stale = true;
    bound = discoveryMaxStaleMs;
  }
  if (stale && consistent) throw badRequest('Cannot specify ?stale with ?consistent, conflicting semantics.');
  if (cached && consistent) throw badRequest('Cannot specify ?cached with ?consistent, conflicting semantics.');
  const consistency = consistent ? 'consistent' : stale ? 'stale' : 'leader';
  const waitMs = waitOf(query.get('wait'));
  return { consistency, maxStaleMs: bound, isLocal: false, cached, waitMs, index: indexOf(query.get('index')) };
}

/** Reads only `wait` and `index`, for a route that has no consistency modes. */
export const blockingOptions = ({ query }: Call): Pick<ReadOptions, 'waitMs' | 'index'> => ({
  waitMs: waitOf(query.get('wait')),
  index: indexOf(query.get('index')),
});

function discoveryDefault(call: Call, maxStaleMs: number): ReadOptions {
  return call.reach.isDiscovery ? { ...LINEARIZABLE, consistency: 'stale', maxStaleMs } : LINEARIZABLE;
}

function maxStale(text: string): number {
  return durationMs(text, `Invalid max_stale value ${JSON.stringify(text)}`);
}

function waitOf(text: string): number {
  return durationMs(text, 'Invalid wait time');
}

/** 0 if not given. As in Go, a duration must fit into 64 bits of nanoseconds. */
function durationMs(text: string, problem: string): number {
  if (text === '') return 0;
  const ns = parseGoDuration(text);
  if (ns === undefined || Math.abs(ns) >= 2 ** 63) throw badRequest(problem);
  return ns / 1e6;
}

function indexOf(text: string): number {
  if (text === '') return 0;
  if (!/^[0-9]+$/.test(text) || BigInt(text) > 0xffff_ffff_ffff_ffffn) throw badRequest('Invalid index');
  return Number(text);
}

const CACHE_SECONDS = /^(?:max-age|stale-if-error)=(.*)$/i;

/** Consul checks this header on all routes, also without a cache. */
function checkCacheControl(call: Call): void {
  const header = call.header('cache-control');
  if (header === undefined) return;
  for (const directive of header.split(',')) {
    const seconds = CACHE_SECONDS.exec(directive.trim())?.[1];
    if (seconds !== undefined && !isInt64(seconds)) throw badRequest('Invalid Cache-Control header.');
  }
}

function isInt64(text: string): boolean {
  if (!/^[+-]?[0-9]{1,19}$/.test(text)) return false;
  const value = BigInt(text.replace('+', ''));
  return BigInt.asIntN(64, value) === value;
}
