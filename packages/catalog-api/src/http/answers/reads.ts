import { Inject, Injectable } from '@nestjs/common';
import type { Grant } from '@tribune/acl';
import { PeerReads } from '@tribune/federation';
import { asksForPeer, type KnownReach } from '@tribune/http-api';
import type { Random } from '@tribune/platform';
import { HttpError, serverError } from '@tribune/platform/http-error';
import type { Topic } from '@tribune/protocol';
import { Fence, LeaderWatch } from '@tribune/replica';
import { hasStaged, StagedTables, type ReadTables, type View } from '@tribune/state-store';
import { RequestTokens } from '../request-tokens';
import type { Call } from '../call';
import { httpErrorOf, noClusterLeader, tooManyQueries } from '../http-error';
import { json, ParkedReply, text, type Answering, type Reply } from '../reply';
import type { CatalogApiOptions } from '../options';
import { OPTIONS, RANDOM, VIEW } from '../tokens';
import type { Answer, Freshness } from './answer';
import type { Question } from './answer-cache';
import { chain } from '../chain';
import { GrantedWaits } from './granted-waits';
import { checkImported, queryOfPeer } from './imported-answers';
import { Parking } from './parking';
import { HIDDEN_ROWS, isToldOfHidden, queryFor, type Evaluate, type ReadAccess } from './read-access';
import { readOptions, TRANSPORT_PARAMETERS, type ReadOptions } from './read-options';
import { freshnessOf, SharedStatus } from './shared-status';

export interface ReadSpec {
  /** Topics that a partial view must have for this query. */
  readonly topics: readonly Topic[];
  readonly access: ReadAccess;
  /** Runs the query; errors are sent to the client. For a blocking query it can run again after the call has ended. */
  readonly evaluate: Evaluate;
  /**
   * `kv`: bare errors. `session`: errors carry the index headers. `discovery`: also `X-Consul-Effective-Consistency`.
   * `plain`: only errors carry the index headers.
   */
  readonly family: 'kv' | 'session' | 'discovery' | 'plain';
  /** What the keys begin with that are read: some clients can get other values of them. */
  readonly keys?: string;
  /** Supports `?cached`. */
  readonly cacheable?: boolean;
  /** Anything else than path and parameters that the answer depends on. */
  readonly variant?: string;
  /** As if every request had `?cached`. */
  readonly alwaysCached?: boolean;
  /** Consul ignores `?dc` here. */
  readonly ignoresDatacenter?: boolean;
}

/** The result for {@link Reads.once}. */
export interface Once {
  readonly index: number;
  readonly value: object;
  readonly headers?: readonly string[];
}

/** A read that is in progress. */
interface ReadRequest {
  readonly call: Call;
  readonly spec: ReadSpec;
  readonly options: ReadOptions;
  /** Of the question, without the token. */
  readonly key: string;
  /** `?cached`, and not the first such request. */
  readonly isHit: boolean;
}

/** A read whose token is resolved. */
interface GrantedRead extends ReadRequest {
  readonly grant: Grant;
  readonly question: Question;
  /** Only this client may get the answer: a key has a value for some clients. */
  readonly isPersonal: boolean;
}

/** Keys of earlier requests that are stored; the oldest is dropped first. */
const KEYS_MAX = 8_192;

/**
 * Behaves like the agent cache of Consul: the first `?cached` read is a miss with default consistency; later ones are hits,
 * answered without asking a leader. Here they are answered from the view, which is always up to date.
 */
class CachedReads {
  private readonly seen = new Set<string>();

  /** Whether there was a request with this key before. */
  isHit(key: string): boolean {
    if (this.seen.has(key)) return true;
    if (this.seen.size >= KEYS_MAX) this.seen.delete(this.seen.values().next().value!);
    this.seen.add(key);
    return false;
  }
}

export const FRESH: Freshness = { knownLeader: true, lastContactMs: 0 };
const MAX_WAIT_JITTER_FRACTION = 16;
/** Few different timeouts: Node has a list of timers for each duration, and thousands of lists are slow. */
const JITTER_STEPS = 16;

/**
 * All reads of the state: consistency, blocking, shared answers, index headers. A read with default consistency on a single
 * server needs no promise.
 */
@Injectable()
export class Reads {
  private readonly cached = new CachedReads();
  private readonly granted: GrantedWaits;

  constructor(
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    private readonly status: SharedStatus,
    @Inject(VIEW) private readonly view: View,
    private readonly fence: Fence,
    private readonly leader: LeaderWatch,
    private readonly parking: Parking,
    @Inject(RANDOM) private readonly random: Random,
    { access }: RequestTokens,
    private readonly peers?: PeerReads,
  ) {
    this.granted = new GrantedWaits(view, access);
  }

  serve(call: Call, spec: ReadSpec): Answering | Promise<Answering> {
    const imported = this.peers?.answer(call);
    if (imported) return imported;
    const given = readOptions(call, this.options.discoveryMaxStaleMs);
    const options = spec.alwaysCached ? { ...given, cached: true } : given;
    try {
      const reply = this.read(call, spec, options);
      return reply instanceof Promise ? reply.catch((error: unknown) => fail(spec.family, error, call.reach)) : reply;
    } catch (error) {
      return fail(spec.family, error, call.reach);
    }
  }

  /**
   * For results that are different each time, such as a shuffled list: the answer is not cached, and `index` does not block.
   * `evaluate` must ensure the consistency of its reads.
   */
  async once(call: Call, evaluate: (isStale: boolean) => Promise<Once>): Promise<Reply> {
    const options = readOptions(call, 0);
    checkDatacenter(call.query.get('dc'), this.options.datacenter);
    const isStale = options.consistency === 'stale';
    try {
      const freshness = isStale ? await this.freshness(options) : FRESH;
      const { index, value, headers: own = [] } = await evaluate(isStale);
      const headers = [...own, ...indexHeaders(index, freshness)];
      headers.push('X-Consul-Effective-Consistency', options.consistency);
      if (options.cached) headers.push('X-Cache', 'MISS');
      return json({ ...value, ...queryMetaJson(index, freshness, options.consistency) }, headers);
    } catch (error) {
      return fail('discovery', error);
    }
  }

  private read(call: Call, spec: ReadSpec, options: ReadOptions): Answering | Promise<Answering> {
    if (call.query.size > 0 && !spec.ignoresDatacenter) {
      checkDatacenter(call.query.get('dc'), this.options.datacenter);
    }
    const key = keyOf(call, spec);
    // The variant of a GET is the time, or something else around the tables: the question is the same.
    const isHit =
      spec.cacheable === true && options.cached && this.cached.isHit(call.method === 'GET' ? keyOf(call, {}) : key);
    const request: ReadRequest = { call, spec, options, key, isHit };
    return this.view.withTopics(spec.topics, () =>
      chain(isHit ? FRESH : this.freshness(options), (freshness) =>
        // After the fence: a token that was just created is known.
        chain(call.caller.grant(), (grant) => {
          if (asksForPeer(call.reach, call.query)) checkImported(this.view.tables, call.query.get('peer'), grant);
          return this.find(grantedRead(request, grant, this.view.tables), freshness);
        }),
      ),
    );
  }

  /** Waits until the view is as current as required. Returns how current it is. */
  private freshness(options: ReadOptions): Freshness | Promise<Freshness> {
    if (options.consistency !== 'stale') return chain(this.fence.pass(), () => FRESH);
    return chain(this.status.get(), (status) => {
      const { lastContactMs } = status;
      if (lastContactMs === Infinity && this.view.revision === 0) throw noClusterLeader();
      if (lastContactMs > options.maxStaleMs) return chain(this.fence.pass(), () => FRESH);
      return freshnessOf(status);
    });
  }

  private find(request: GrantedRead, freshness: Freshness): Answering | Promise<Answering> {
    const { call, options, question } = request;
    const mayBlock = options.index > 0;
    return chain(
      this.parking.answers.obtain(question, mayBlock, () => !call.isOver),
      (answer) => {
        if (mayBlock && answer.index <= options.index) {
          return this.block(request, answer, freshness);
        }
        const reply = replyOf(request, answer, freshness);
        // The shortcut finds answers by URL alone. A variant depends on more, and the answer to a POST on its body.
        const isOfUrl = call.method === 'GET' && request.spec.variant === undefined && !request.isPersonal;
        if (isOfUrl && !mayBlock && !options.cached && options.maxStaleMs === Infinity) {
          const target = call.caller.scopedTarget(call.url);
          const staleness = options.consistency === 'stale' ? freshness : undefined;
          const { grant } = request;
          this.parking.answers.alias(target, { answer, grant, route: call.route, headers: reply.headers, staleness });
        }
        return reply;
      },
    );
  }

  private block(request: GrantedRead, answer: Answer, freshness: Freshness): ParkedReply {
    const { call, options, question } = request;
    if (this.parking.parked >= this.options.limits.blockingQueriesMax) {
      throw tooManyQueries();
    }
    const { defaultQueryTimeMs, maxQueryTimeMs } = this.options;
    const waitMs = options.waitMs <= 0 ? defaultQueryTimeMs : Math.min(options.waitMs, maxQueryTimeMs);
    const jitter = Math.floor(JITTER_STEPS * this.random.next()) / JITTER_STEPS;
    const jitterMs = (waitMs / MAX_WAIT_JITTER_FRACTION) * jitter;
    const above = options.index;
    call.closeRequestBody();
    return new ParkedReply((send) => {
      let failure: Error | undefined;
      let forget = NOTHING;
      let unwatch = NOTHING;
      const release = this.parking.park(question, answer, above, waitMs + jitterMs, call, (final) => {
        forget();
        unwatch();
        if (failure) send(failureReply(request, failure));
        else if (request.grant.isCurrent && !this.isStagedSince(request)) send(replyOf(request, final, freshness));
        else void this.askAgain(request).then(send);
      });
      if (call.isOver) return;
      forget = this.granted.add(request.grant, release);
      if (options.consistency === 'stale' || options.cached) return;
      unwatch = this.leader.add((error) => {
        failure = error;
        release();
      });
    });
  }

  /** During the wait, a key has got a value for some clients: each must ask for itself. */
  private isStagedSince({ spec: { keys }, isPersonal }: GrantedRead): boolean {
    return keys !== undefined && !isPersonal && hasStaged(this.view.tables, keys);
  }

  /** The token or its policies have changed during the wait: the client gets what it may read now. */
  private async askAgain({ call, spec, options }: ReadRequest): Promise<Reply> {
    try {
      call.caller.renew();
      return (await this.read(call, spec, { ...options, index: 0 })) as Reply;
    } catch (error) {
      const { status, message } = httpErrorOf(error) ?? serverError(String(error));
      return text(status, message);
    }
  }
}

/** The same object for equal replies, so that the encoded response can be reused. */
function replyOf(request: GrantedRead, answer: Answer, freshness: Freshness): Reply {
  const { spec, options } = request;
  if (options.cached) return newReply(request, answer, freshness);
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

/** As in Consul, not with `?cached`. */
function tellsFiltered({ grant, options }: GrantedRead, { isFiltered }: Answer): boolean {
  return isFiltered && !options.cached && isToldOfHidden(grant);
}

function newReply(request: GrantedRead, answer: Answer, freshness: Freshness): Reply {
  const { spec, options, isHit } = request;
  const headers = [...answer.headers, ...(spec.family === 'plain' ? [] : indexHeaders(answer.index, freshness))];
  if (spec.family === 'discovery') headers.push('X-Consul-Effective-Consistency', options.consistency);
  if (options.cached && spec.cacheable) headers.push('X-Cache', isHit ? 'HIT' : 'MISS', ...(isHit ? ['Age', '0'] : []));
  if (tellsFiltered(request, answer)) headers.push(...HIDDEN_ROWS);
  return {
    status: answer.status,
    headers,
    body: answer.byteLength === 0 ? NO_BODY : { kind: 'shared', bytes: answer },
  };
}

function keyOf(call: Call, { variant }: Pick<ReadSpec, 'variant'>): string {
  const content = call.query.size === 0 ? '' : call.query.canonical(TRANSPORT_PARAMETERS);
  return `${call.layout[0]}${call.path}?${content}${variant ? `#${variant}` : ''}`;
}

function grantedRead(request: ReadRequest, grant: Grant, tables: ReadTables): GrantedRead {
  const { call, spec, key } = request;
  if (spec.keys !== undefined && hasStaged(tables, spec.keys)) return personalRead(request, grant);
  const { scope, evaluate } = asksForPeer(call.reach, call.query)
    ? { scope: '', evaluate: queryOfPeer(call, spec.evaluate, grant) }
    : queryFor(spec.access, spec.evaluate, grant);
  const question = { key: scope === '' ? key : `${key}@${scope}`, layout: call.layout, evaluate };
  // Named one by one: V8 is slow to spread an object and add to it.
  return { call, spec, options: request.options, key, isHit: request.isHit, grant, question, isPersonal: false };
}

function personalRead(request: ReadRequest, grant: Grant): GrantedRead {
  const { call, spec, key } = request;
  const { node, address } = call.caller.origin;
  const reader = { node, address, accessor: grant.accessor };
  const { scope, evaluate } = queryFor(spec.access, spec.evaluate, grant);
  const question: Question = {
    key: `${key}@${scope}%${JSON.stringify(reader)}`,
    layout: call.layout,
    evaluate: (tables) => evaluate(new StagedTables(tables, reader)),
  };
  return { ...request, grant, question, isPersonal: true };
}

const NOTHING = (): void => undefined;
const NO_BODY = { kind: 'none' } as const;

/** `dc` must be empty or this datacenter. */
export function checkDatacenter(dc: string, own: string): void {
  if (dc !== '' && dc !== own) throw serverError('No path to datacenter');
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

function fail(family: ReadSpec['family'], thrown: unknown, reach?: KnownReach): never {
  throw readError(family, thrown, reach) ?? thrown;
}

function readError(family: ReadSpec['family'], thrown: unknown, reach?: KnownReach): HttpError | undefined {
  const error = httpErrorOf(thrown);
  if (!error || family === 'kv' || (error.status !== 404 && reach?.refusesWithoutIndex)) return error;
  return new HttpError(error.status, error.message, { ...error.detail, cause: error.cause, headers: NOTHING_KNOWN });
}

function failureReply({ call, spec }: ReadRequest, thrown: Error): Reply {
  const { status, message, detail } = readError(spec.family, thrown, call.reach) ?? serverError(thrown.message);
  return text(status, message, detail.headers);
}
