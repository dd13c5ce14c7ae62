import { Inject, Injectable } from '@nestjs/common';
import { asksForPeer } from '@tribune/http-api';
import { Forward, FRESH, keyOf, NO_PATH, Waiting, type DirectQuery, type ReadOptions } from '@tribune/pipeline';
import { BoundedMap, type Random } from '@tribune/platform';
import { serverError } from '@tribune/platform/http-error';
import type { View } from '@tribune/state-store';
import type { Call } from '../call';
import { indexHeaders, readError } from '../index-headers';
import type { CatalogApiOptions } from '../../wiring/options';
import type { QueryResources } from '../../core/queries/query-run';
import { json, type Answering, type Reply } from '../reply';
import { OPTIONS, QUERY_RESOURCES, RANDOM, VIEW } from '../../wiring/tokens';
import { HttpQuery, type HttpQueryParts, type ReadSpec } from './http-query';
import { specOfPeer } from './imported-answers';
import { Parking } from './parking';
import { HIDDEN_ROWS } from './read-access';
import { PUBLIC } from '../../core/calls/read-access';
import { readOptions } from '../read-options';
import { queryMetaJson, type Family } from './read-replies';

export { FRESH, indexHeaders, queryMetaJson, type ReadSpec };

/** The result for {@link Reads.once}. */
export interface Once {
  readonly index: number;
  readonly value: object;
  readonly headers?: readonly string[];
  /** True if the caller is to be told that ACLs have hidden some results. */
  readonly isFiltered?: boolean;
}

const CACHED_KEYS_MAX = 8_192;

/** Decodes the parameters that all reads of the state have, and sends a handler's query through the rest of the pipeline. */
@Injectable()
export class Reads {
  /** The keys of earlier `?cached` requests. */
  private readonly cached = new BoundedMap<string, true>({ sizeMax: CACHED_KEYS_MAX });
  private readonly parts: HttpQueryParts;

  constructor(
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(VIEW) private readonly view: View,
    parking: Parking,
    @Inject(QUERY_RESOURCES) resources: QueryResources,
    @Inject(RANDOM) random: Random,
  ) {
    this.parts = { options, parking, resources, random, disconnectedMs: () => view.disconnectedMs };
  }

  /** Serves a read whose response is cached, and which can block. */
  serve(call: Call, given: ReadSpec): Answering | Promise<Answering> {
    const spec = asksForPeer(call.reach, call.query) ? specOfPeer(call, given) : given;
    const requested = readOptions(call, this.options.discoveryMaxStaleMs);
    return withIndexInErrors(call, spec.family, () => {
      const options = requested.cached || spec.alwaysCached ? this.asCached(call, spec, requested) : requested;
      return call.read(new HttpQuery(call, spec, options, this.parts), options);
    });
  }

  /**
   * Serves a result that is different each time, such as a shuffled list: it is not cached, and `index` does not block.
   * `evaluate` must check the token and ensure the consistency of its reads.
   */
  once(call: Call, evaluate: (isStale: boolean) => Promise<Once | Forward>): Answering | Promise<Answering> {
    const options = readOptions(call, 0);
    const { consistency } = options;
    const isStale = consistency === 'stale';
    const query: DirectQuery<Reply | Forward> = {
      topics: [],
      access: PUBLIC,
      acceptsAnyToken: true,
      crossesTenants: true,
      isStoredAsResponse: true,
      evaluate: async (_tables, { freshness }) => {
        const result = await evaluate(isStale);
        if (result instanceof Forward) return result;
        const { index, value, headers: own = [], isFiltered = false } = result;
        const headers = [...own, ...indexHeaders(index, freshness), 'X-Consul-Effective-Consistency', consistency];
        if (options.cached) headers.push('X-Cache', 'MISS');
        if (isFiltered) headers.push(...HIDDEN_ROWS);
        const meta = queryMetaJson(index, freshness, consistency);
        return json({ ...value, ...meta, ResultsFilteredByACLs: isFiltered }, headers);
      },
    };
    return withIndexInErrors(
      call,
      'discovery',
      () => call.read(query, { ...options, isLocal: !isStale }) as Answering | Promise<Answering>,
    );
  }

  /**
   * As in Consul's agent cache, the first `?cached` read is a miss with default consistency. Later ones are hits, which the view
   * answers without asking a leader.
   */
  private asCached(call: Call, spec: ReadSpec, options: ReadOptions): ReadOptions {
    // The variant of a GET is the time, or something else around the tables, so it is the same request.
    const isRepeated = spec.cacheable && this.isRepeated(keyOf(call, 'tenant', call.isRead ? '' : spec.variant));
    // Consul caches the rows behind such a read, so it answers new requests during an outage, too.
    const hasRows = spec.needsServerSettings !== undefined || (this.view.isPartial && call.atAgent === 'withoutAcls');
    const isLocal = isRepeated || (hasRows === true && this.view.disconnectedMs > 0);
    const { consistency, maxStaleMs, index, waitMs } = options;
    return { consistency, maxStaleMs, isLocal, cached: true, index, waitMs };
  }

  private isRepeated(key: string): boolean {
    if (this.cached.has(key)) return true;
    this.cached.set(key, true);
    return false;
  }
}

/** Adds the index headers to the errors of a read, where Consul has them. */
function withIndexInErrors(
  { reach }: Call,
  family: Family,
  read: () => Answering | Promise<Answering>,
): Answering | Promise<Answering> {
  if (family === 'kv') return read();
  const fail = (error: unknown): never => {
    throw readError(error, reach);
  };
  const settled = (outcome: Answering): Answering =>
    outcome instanceof Waiting
      ? new Waiting((send, failed) => outcome.subscribe(send, (error) => failed(readError(error, reach))))
      : outcome;
  try {
    const outcome = read();
    return outcome instanceof Promise ? outcome.then(settled, fail) : settled(outcome);
  } catch (error) {
    return fail(error);
  }
}

/** A datacenter that a body names must be this one. The stage `source` knows only that of the parameters. */
export function checkDatacenter(dc: string, own: string): void {
  if (dc !== '' && dc !== own) throw serverError(NO_PATH);
}
