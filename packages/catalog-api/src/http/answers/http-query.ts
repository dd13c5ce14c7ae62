import type { Grant } from '@tribune/acl';
import {
  hasHiddenRows,
  lacksIn,
  rowsFor,
  type CachedQuery,
  type DirectQuery,
  type GrantedRead,
  type ReadAccess,
  type ReadOptions,
} from '@tribune/pipeline';
import type { Random } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import type { ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { Call } from '../call';
import { tooManyQueries } from '../http-error';
import type { CatalogApiOptions } from '../../wiring/options';
import { QueryRun, type QueryResources } from '../../core/queries/query-run';
import type { Reply } from '../reply';
import type { CachedResponse } from './cached-response';
import { encodeContent } from './content';
import type { Parking } from './parking';
import type { Evaluate } from './read-access';
import { replyOf, type Family } from './read-replies';
import { responseOf, type SharedQuery } from './response-cache';
import { excessBytesOf } from '../large-heads';

/** How a handler describes a read whose response is cached. */
export interface ReadSpec extends Omit<DirectQuery<never>, 'evaluate' | 'tenant' | 'yieldsRoom'> {
  /** Errors are sent to the client. For a blocking query it can run again after the call has ended. */
  readonly evaluate: Evaluate;
  readonly family: Family;
  /** The route supports `?cached`. */
  readonly cacheable?: boolean;
  /** Anything else than path and parameters that the response depends on. */
  readonly variant?: string | undefined;
  /** As if every request had `?cached`. */
  readonly alwaysCached?: boolean;
}

export interface HttpQueryParts {
  readonly options: CatalogApiOptions;
  readonly parking: Parking;
  readonly resources: QueryResources;
  readonly random: Random;
  /** Returns the age of a cache hit. */
  readonly disconnectedMs: () => number;
}

const JITTER_FRACTION_MAX = 1 / 16;
/** Node has a list of timers for each duration, and thousands of lists are slow, so there are few different timeouts. */
const JITTER_STEPS = 16;

/** Connects the pipeline's cache stage with HTTP's encoded responses. */
export class HttpQuery implements CachedQuery<Reply, CachedResponse> {
  readonly topics: readonly Topic[];
  readonly access: ReadAccess;
  readonly keys: StoredName | undefined;
  readonly crossesTenants: boolean | undefined;
  readonly acceptsAnyToken: boolean | undefined;
  readonly needsServerSettings: ReadSpec['needsServerSettings'];
  readonly isForServers: boolean | undefined;
  readonly variant: string;

  constructor(
    private readonly call: Call,
    private readonly spec: ReadSpec,
    private readonly options: ReadOptions,
    private readonly parts: HttpQueryParts,
  ) {
    this.topics = spec.topics;
    this.access = spec.access;
    this.keys = spec.keys;
    this.crossesTenants = spec.crossesTenants;
    this.acceptsAnyToken = spec.acceptsAnyToken;
    this.needsServerSettings = spec.needsServerSettings;
    this.isForServers = spec.isForServers;
    this.variant = spec.variant ?? '';
  }

  get waitMs(): number {
    const { defaultQueryTimeMs, maxQueryTimeMs } = this.parts.options;
    return this.options.waitMs <= 0 ? defaultQueryTimeMs : Math.min(this.options.waitMs, maxQueryTimeMs);
  }

  get isAbandoned(): boolean {
    return this.call.isOver;
  }

  peek(key: string): CachedResponse | undefined {
    return this.parts.parking.responses.get(key);
  }

  obtain(key: string, read: GrantedRead): CachedResponse | Promise<CachedResponse> {
    const { responses } = this.parts.parking;
    return (
      responses.get(key) ?? responses.obtain(this.shared(key, read), read.options.index > 0, () => !this.call.isOver)
    );
  }

  requireRoom(grant: Grant): void {
    const { parking, options } = this.parts;
    if (!parking.room.hasRoomFor(grant, options.limits.blockingQueriesMax)) throw tooManyQueries();
  }

  wait(
    key: string,
    read: GrantedRead,
    response: CachedResponse,
    end: (last: CachedResponse) => void,
  ): (() => void) | undefined {
    const { call, parts, waitMs } = this;
    const jitter = Math.floor(JITTER_STEPS * parts.random.next()) / JITTER_STEPS;
    const timeoutMs = waitMs + waitMs * JITTER_FRACTION_MAX * jitter;
    call.closeRequestBody();
    const leave = parts.parking.room.enter(read.grant);
    const release = parts.parking.park(
      this.shared(key, read),
      response,
      read.options.index,
      timeoutMs,
      call,
      (last) => {
        leave();
        // This updates the reported index after a long wait.
        parts.parking.responses.get(key);
        end(last);
      },
    );
    return call.isOver ? undefined : release;
  }

  respond(response: CachedResponse, read: GrantedRead): Reply {
    const ageMs = read.options.cached ? this.parts.disconnectedMs() : 0;
    return replyOf(response, read, this.call.route, this.spec, ageMs);
  }

  async evaluateStored(tables: ReadTables, read: GrantedRead): Promise<{ index: number; response: Reply }> {
    const { call, spec, parts } = this;
    const evaluated = evaluator(spec.evaluate, rowsFor(read), read.grant)(tables);
    const encoded = await encodeContent(
      evaluated.content,
      call.layout,
      new QueryRun(parts.resources, () => !call.isOver),
    );
    const asHit = { ...read, options: { ...read.options, isLocal: true } };
    const response = replyOf(responseOf(evaluated, encoded), asHit, call.route, spec, read.freshness.lastContactMs);
    return { index: evaluated.index, response };
  }

  private shared(key: string, read: GrantedRead): SharedQuery {
    const { layout, caller, request } = this.call;
    const evaluate = evaluator(this.spec.evaluate, rowsFor(read), read.grant);
    return { key, layout, account: caller.account, heldBytes: excessBytesOf(request), evaluate };
  }
}

/** The cache keeps the returned function, so it must not refer to the request. */
const evaluator =
  (evaluate: Evaluate, rowsOf: (all: ReadTables) => ReadTables, grant: Grant): SharedQuery['evaluate'] =>
  (all) => {
    const tables = rowsOf(all);
    const evaluated = evaluate(tables, grant);
    return tables === all || evaluated.isFiltered
      ? evaluated
      : { ...evaluated, isFiltered: () => hasHiddenRows(tables), lacks: () => lacksIn(tables) };
  };
