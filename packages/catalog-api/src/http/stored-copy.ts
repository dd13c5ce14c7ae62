import type { KeptAnswer, OutageCopy } from '@tribune/forwarding';
import { parseGoDuration } from '@tribune/http-api';
import { keyOf } from '@tribune/pipeline';
import { ownedBuffer } from '@tribune/platform';
import type { StoredAnswers } from '@tribune/replica';
import { acceptedAgeS } from './cache-control';
import type { Call } from './call';
import { acceptsGzip } from './gzip';

const NOT_IN_KEY: ReadonlySet<string> = new Set(['index', 'wait', 'token', 'stale', 'max_stale', 'cached']);

/** Returns whether a request is for discovery, and accepts an old response. Executing a prepared query counts. */
export function acceptsStored({ method, query, reach, route, tail }: Call): boolean {
  if (method !== 'GET' || !(query.has('stale') || query.has('max_stale') || query.has('cached'))) return false;
  return reach.isDiscovery || (route === '/v1/query/' && tail.endsWith('/execute'));
}

/**
 * Stores the response to such a request, which a client agent has passed on. `inMemory` is preferred, because it also serves when
 * a server responds with an error. Throws an `AccessError` if the token may get nothing during this outage.
 */
export function storedCopy(stored: StoredAnswers, call: Call, inMemory: OutageCopy | undefined): OutageCopy {
  const { query, caller } = call;
  const key = keyOf(
    call,
    'client',
    JSON.stringify([query.canonical(NOT_IN_KEY), acceptsGzip(call.header('accept-encoding'))]),
  );
  const recall: OutageCopy['recall'] = () => {
    // The client of a blocking query would repeat it at once.
    const found = Number(query.get('index')) > 0 ? undefined : stored.response(caller.token, key);
    const limitMs = Math.min(acceptedAgeS(call) * 1000, (parseGoDuration(query.get('max_stale')) || Infinity) / 1e6);
    if (!found || found.ageMs > limitMs) return undefined;
    return { answer: decode(found.value, found.ageMs), ageS: Math.floor(found.ageMs / 1000) };
  };
  const recalled = stored.outage.isCertain ? recall() : undefined;
  return {
    isPreferred: () => recalled !== undefined || inMemory?.isPreferred() === true,
    keep(answer) {
      inMemory?.keep(answer);
      const { head, body: given } = answer;
      // An empty list is the response to every name that a client invents, so it only replaces another response.
      if (given.length <= '[]\n'.length && !stored.hasResponse(caller.token, key)) return;
      const body = ownedBuffer(given);
      stored.record(caller.token, key, () => JSON.stringify([head, body.toString('base64')]), body.length).end();
    },
    recall: () => inMemory?.recall() ?? recalled,
  };
}

function decode(text: string, ageMs: number): KeptAnswer {
  const [head, body] = JSON.parse(text) as [KeptAnswer['head'], string];
  const current = new Map([
    ['x-consul-knownleader', 'false'],
    ['x-consul-lastcontact', String(Math.round(ageMs))],
  ]);
  const rawHeaders = head.rawHeaders.map(
    (one, at, all) => (at % 2 === 1 && current.get(all[at - 1]!.toLowerCase())) || one,
  );
  return { head: { ...head, rawHeaders }, body: Buffer.from(body, 'base64') };
}
