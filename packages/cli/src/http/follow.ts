import type { HttpClient } from '@tribune/agent-client/http-client';
import { longPoll } from '@tribune/agent-client/time-limits';
import type { Address } from '@tribune/http-api';
import { parseJson, printJson, type Json } from '../json/exact-json';
import { repeated, type RepeatOptions } from './repeated';

/** A request that is repeated as a blocking query. */
export interface WatchQuery {
  readonly request: Address;
  /**
   * Converts the response (null for 404) to the value for the handler; `since` is the index of the previous response.
   * Undefined when nothing has changed.
   */
  readonly shape: (answer: Json, since: bigint | undefined) => Json | undefined;
  /** The index is a hash: a later one can be smaller. */
  readonly hasHashedIndex?: boolean;
}

export interface Change {
  readonly index: bigint;
  readonly value: Json;
}

export interface FollowOptions extends RepeatOptions {
  readonly client: Pick<HttpClient, 'request'>;
}

/** A query with index 0 would not block. */
const INDEX_MIN = 1n;

/** Yields the current value, then every change. Retries after errors; ends when `signal` aborts. */
export async function* follow(watched: WatchQuery, options: FollowOptions): AsyncGenerator<Change> {
  /** Index for the next blocking query; undefined returns at once. */
  let index: bigint | undefined;
  /** Index of the last value that was yielded. */
  let seen: bigint | undefined;
  let shown: string | undefined;
  const readNext = async (): Promise<Change> => {
    const since = index;
    // After an error, the next query does not block.
    index = undefined;
    const reading = await read(watched, since, options);
    index = nextIndex(watched, since, reading.index);
    return reading;
  };
  for await (const reading of repeated(readNext, options)) {
    const value = watched.shape(reading.value, seen);
    seen = reading.index;
    if (value === undefined) continue;
    const text = printJson(value);
    if (text === shown) continue;
    shown = text;
    yield { index: reading.index, value };
  }
}

/** An index that went backwards means a restored or new cluster: start again without an index (Consul, "blocking queries"). */
function nextIndex(watched: WatchQuery, before: bigint | undefined, now: bigint): bigint | undefined {
  if (!watched.hasHashedIndex && before !== undefined && now < before) return undefined;
  return now < INDEX_MIN ? INDEX_MIN : now;
}

async function read({ request }: WatchQuery, since: bigint | undefined, { client, signal }: FollowOptions) {
  const { wait, silenceMsMax } = longPoll();
  const query = { ...request.query, ...(since !== undefined && { index: String(since), wait }) };
  const answer = await client.request({ ...request, query, signal, silenceMsMax, accepts: [404] });
  const index = answer.headers['x-consul-index'];
  if (typeof index !== 'string' || !/^\d+$/.test(index)) throw new Error('the answer has no X-Consul-Index');
  return { index: BigInt(index), value: answer.status === 404 ? null : parseJson(answer.body.toString()) };
}
