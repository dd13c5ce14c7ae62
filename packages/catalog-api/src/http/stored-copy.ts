/** These functions convert between HTTP and the stored answers of a client agent. The pipeline decides when one is given. */
import { CONDITIONS, REVIEWED_BYTES_MAX, type KeptAnswer } from '@tribune/pipeline/forwarding';
import { encodeJson, parseGoBool, parseGoDuration, type JsonLayout } from '@tribune/http-api';
import { keyOf, type Stored } from '@tribune/pipeline';
import { ownedBuffer } from '@tribune/platform';
import {
  isDiscoveryTopic,
  queryKey,
  type ChangesOf,
  type Question,
  type ServerResult,
  type ShownRow,
  type StoredAnswers,
} from '@tribune/replica';
import { acceptedAgeS } from './cache-control';
import type { Call } from './call';
import { acceptsGzip } from './gzip';
import { encodedLength, type Reply } from './reply';
import { coveredByNames, revisedResult, rowsOfBody } from './stored-body';
import { coverageOf, NOT_IN_KEY, placeOfCall } from './stored-coverage';

/** A body of this length is `null`, or an empty list or map. */
const EMPTY_BYTES_MAX = 'null\n'.length;

/** Executing a prepared query counts. */
const asksForDiscovery = ({ isRead, reach, route, tail }: Call): boolean =>
  isRead && (reach.isDiscovery || (route === '/v1/query/' && tail.endsWith('/execute')));

const executionOf = (
  { tail, query, layout }: Call,
  place: string | undefined,
): Pick<Question, 'shows' | 'query' | 'limit' | 'revise'> => ({
  shows: 'selection',
  query: queryKey(tail.slice(0, -'/execute'.length), place, parseGoBool(query.get('connect'))),
  limit: Number(query.get('limit')),
  revise: (text, changesOf) => revisedResponse(text, layout, changesOf),
});

/** Returns undefined for a request that the stored answers do not concern. */
export function questionOf(call: Call): Question | undefined {
  const { query } = call;
  const [isCached, isDiscovery] = [call.isRead && query.has('cached'), asksForDiscovery(call)];
  if (!isCached && !isDiscovery) return undefined;
  const acceptsOld = isCached || query.has('stale') || query.has('max_stale');
  const place = isDiscovery ? placeOfCall(call) : undefined;
  const maxStaleMs = (parseGoDuration(query.get('max_stale')) || Infinity) / 1e6;
  return {
    secret: call.caller.token,
    // A prepared query can sort by the address of its client, so each client has responses of its own.
    request: keyOf(
      call,
      'client',
      JSON.stringify([query.canonical(NOT_IN_KEY), acceptsGzip(call.header('accept-encoding'))]),
    ),
    isDiscovery,
    topics: (call.reach.isDiscovery && call.topics?.filter(isDiscoveryTopic)) || [],
    place,
    ageMsMax: acceptsOld ? Math.min(acceptedAgeS(call) * 1000, maxStaleMs) : undefined,
    isCached,
    isBlocking: Number(query.get('index')) > 0 && !call.hasWaited,
    list: call.path,
    ...coverageOf(call, place),
    ...(call.route === '/v1/catalog/services' && { coveredBy }),
    ...(call.route === '/v1/query/' && isDiscovery && executionOf(call, place)),
    merged: query.has('merge-central-config') ? { connect: call.route.endsWith('/connect/') } : undefined,
  };
}

/** Returns whether a read of an agent without ACLs needs rows that are never stored, such as configuration entries. */
export const lacksStoredRows = (call: Call): boolean =>
  call.reach.isDiscovery
    ? call.topics?.every(isDiscoveryTopic) === false
    : call.isRead && call.atAgent === 'withoutAcls';

/** Returns undefined for a response that has what was asked for. */
export function resultOf({ head: { statusCode = 500 }, body }: KeptAnswer): ServerResult | undefined {
  if (statusCode >= 500) return 'failure';
  if (statusCode === 404 || (statusCode === 200 && body.length <= EMPTY_BYTES_MAX)) return 'absence';
  return statusCode === 200 ? undefined : 'refusal';
}

/** Stores what a client gets. The response includes all changes up to `revision`. */
export function keepResponse(
  stored: StoredAnswers,
  question: Question,
  revision: number,
  { statusCode, statusMessage, rawHeaders }: KeptAnswer['head'],
  given?: Buffer,
): void {
  if (statusCode === 404) stored.dropResponse(question);
  if (statusCode !== 200) return;
  const index = Number(headerIn(rawHeaders, 'x-consul-index') ?? 0);
  if (!given) return stored.keep(question, { index, isEmpty: false });
  const body = ownedBuffer(given);
  const isGzipped = headerIn(rawHeaders, 'content-encoding') === 'gzip';
  stored.keep(question, {
    ...{ index, revision, bytes: body.length, isEmpty: body.length <= EMPTY_BYTES_MAX },
    isWhole: !headerIn(rawHeaders, 'x-consul-results-filtered-by-acls'),
    ...codecOf(
      { statusCode, statusMessage, rawHeaders },
      body,
      isGzipped,
      question.topics.length > 0 || question.place !== undefined || question.shows === 'selection',
    ),
  });
}

/** Stores a response that this agent has computed. */
export function keepOwnResponse(stored: StoredAnswers, question: Question, reply: Reply, call: Call): void {
  const { status, headers, body } = reply;
  // No server confirms it now, but it still outdates the stored one.
  if (stored.outage.isSuspected)
    return stored.noteGiven(question, Number(headerIn(headers, 'x-consul-index') ?? 0), false);
  // The result of a prepared query only replaces a stored one, and is not encoded in vain.
  if (body.kind === 'json' && !question.isCached && !stored.hasResponse(question)) return;
  const text =
    body.kind === 'shared' ? body.bytes.bytes : body.kind === 'json' ? encodeJson(body.value, call.layout) : undefined;
  const bytes = text !== undefined && encodedLength(reply) <= REVIEWED_BYTES_MAX ? Buffer.from(text) : undefined;
  const rawHeaders = [...headers, ...call.agentHeaders, 'Content-Length', String(bytes?.length)];
  keepResponse(stored, question, stored.revision, { statusCode: status, rawHeaders }, bytes);
}

/** The stored answers keep these functions, so they must not refer to the request. */
const codecOf = (head: KeptAnswer['head'], body: Buffer, isGzipped: boolean, isOfCatalog: boolean) => ({
  encode: (): string => JSON.stringify([head, body.toString('base64')]),
  rows: isOfCatalog ? (): readonly ShownRow[] => rowsOfBody(body, isGzipped) : undefined,
});

function decoded(text: string): KeptAnswer & { readonly isGzipped: boolean } {
  const [head, body] = JSON.parse(text) as [KeptAnswer['head'], string];
  return {
    head,
    body: Buffer.from(body, 'base64'),
    isGzipped: headerIn(head.rawHeaders, 'content-encoding') === 'gzip',
  };
}

function coveredBy(text: string): (instance: ShownRow) => boolean {
  const { body, isGzipped } = decoded(text);
  return coveredByNames(body, isGzipped);
}

function revisedResponse(text: string, layout: JsonLayout, changesOf: ChangesOf): string | undefined {
  const { head, body: older, isGzipped } = decoded(text);
  const conditions = headerIn(head.rawHeaders, CONDITIONS) ?? '';
  const body = revisedResult(older, isGzipped, layout, (items) => changesOf(items, conditions));
  if (!body) return undefined;
  const rawHeaders = [...without(head.rawHeaders, OF_BODY), 'Content-Length', String(body.length)];
  return codecOf({ ...head, rawHeaders }, body, false, false).encode();
}

const OF_BODY: ReadonlySet<string> = new Set(['content-encoding', 'content-length', 'transfer-encoding']);

const without = (rawHeaders: readonly string[], names: ReadonlySet<string>): readonly string[] =>
  rawHeaders.filter((_, at) => !names.has(rawHeaders[at - (at % 2)]!.toLowerCase()));

function headerIn(rawHeaders: readonly string[], name: string): string | undefined {
  const at = rawHeaders.findIndex((one, place) => place % 2 === 0 && one.toLowerCase() === name);
  return at < 0 ? undefined : rawHeaders[at + 1];
}

const REPLACED: ReadonlySet<string> = new Set(['x-cache', 'age', 'date']);

/** Returns a stored response as a cache hit. */
export function decodeResponse({ text, ageMs }: Stored): KeptAnswer {
  const { head, body } = decoded(text);
  const current = new Map([
    ['x-consul-knownleader', 'false'],
    ['x-consul-lastcontact', String(Math.round(ageMs))],
  ]);
  const kept = without(head.rawHeaders, REPLACED).map(
    (one, at, all) => (at % 2 === 1 && current.get(all[at - 1]!.toLowerCase())) || one,
  );
  const rawHeaders = [...kept, 'X-Cache', 'HIT', 'Age', String(Math.floor(ageMs / 1000))];
  return { head: { ...head, rawHeaders }, body };
}
