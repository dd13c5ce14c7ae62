import { Inject, Injectable } from '@nestjs/common';
import { PeerReads } from '@tribune/federation';
import { asksForPeer, showsTenants } from '@tribune/http-api';
import { chain } from '@tribune/pipeline';
import type { Random } from '@tribune/platform';
import { serverError } from '@tribune/platform/http-error';
import { Fence, jointPermit, LeaderWatch, type Permit, type Permits } from '@tribune/replica';
import { hasStaged, spansNamespaces, type DeferredFence, type View } from '@tribune/state-store';
import { RequestTokens } from '../request-tokens';
import type { Call } from '../call';
import { httpErrorOf, noClusterLeader, tooManyQueries } from '../http-error';
import { askServers, json, ParkedReply, text, type Answering, type Reply } from '../reply';
import type { CatalogApiOptions } from '../options';
import { OPTIONS, PERMITS, RANDOM, VIEW } from '../tokens';
import type { Answer, Freshness } from './answer';
import { BriefFence } from './brief-fence';
import { GrantedWaits } from './granted-waits';
import { checkImported } from './imported-answers';
import { Parking } from './parking';
import { HIDDEN_ROWS } from './read-access';
import { readOptions, type ReadOptions } from './read-options';
import { fail, failureReply, FRESH, handedOver, indexHeaders, queryMetaJson, replyOf } from './read-replies';
import { grantedRead, keyOf, type GrantedRead, type ReadRequest, type ReadSpec } from './read-request';
import { freshnessOf, SharedStatus } from './shared-status';

export { FRESH, indexHeaders, queryMetaJson, type ReadSpec };

/** The result for {@link Reads.once}. */
export interface Once {
  readonly index: number;
  readonly value: object;
  readonly headers?: readonly string[];
  /** True if the caller is to be told that ACLs have hidden some results. */
  readonly isFiltered?: boolean;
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
  private readonly briefFence: BriefFence;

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
    @Inject(PERMITS) private readonly permits?: Permits | null,
  ) {
    this.granted = new GrantedWaits(view, access);
    this.briefFence = new BriefFence(fence, view);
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
      const { index, value, headers: own = [], isFiltered = false } = await evaluate(isStale);
      const headers = [...own, ...indexHeaders(index, freshness)];
      headers.push('X-Consul-Effective-Consistency', options.consistency);
      if (options.cached) headers.push('X-Cache', 'MISS');
      if (isFiltered) headers.push(...HIDDEN_ROWS);
      const meta = queryMetaJson(index, freshness, options.consistency);
      return json({ ...value, ...meta, ResultsFilteredByACLs: isFiltered }, headers);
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
    const isRepeated =
      spec.cacheable === true && options.cached && this.cached.isHit(call.method === 'GET' ? keyOf(call, {}) : key);
    // Consul caches the rows behind such a read, so it answers new questions during an outage, too.
    const isHit = isRepeated || (spec.needsServerSettings !== undefined && this.view.disconnectedMs > 0);
    const request: ReadRequest = { call, spec, options, key, isHit };
    if (this.permits && call.reach.answeredBy !== 'agent') return this.readInPlaceOfServers(request, this.permits);
    return this.view.withTopics(spec.topics, () => this.blockUnfenced(request) ?? this.readFenced(request));
  }

  private readFenced(request: ReadRequest): Answering | Promise<Answering> {
    const { call, spec, options, isHit } = request;
    return chain(isHit ? FRESH : this.freshness(options), (freshness) =>
      // After the fence: a token that was just created is known.
      chain(spec.acceptsAnyToken ? call.caller.grantOrAnonymous() : call.caller.grant(), (grant) => {
        if (asksForPeer(call.reach, call.query)) checkImported(this.view.tables, call, grant);
        return this.find(grantedRead(request, grant, this.view.tables), freshness);
      }),
    );
  }

  /** A server refuses the permit for keys with canary values, so the topics that describe those are not needed. */
  private readInPlaceOfServers(request: ReadRequest, permits: Permits): Answering | Promise<Answering> {
    const { call, spec, options } = request;
    const topics = spec.keys === undefined ? spec.topics : [{ kind: 'kvPrefix', prefix: spec.keys } as const];
    if ((topics.length !== 1 && !spec.needsServerSettings) || spansNamespaces(spec.keys ?? ''))
      return askServers(call.url);
    const asked = topics.map((topic) => permits.get(call.caller, topic, options.cached));
    return chain(jointPermit(asked), (permit) => {
      // An agent that has just started may not know yet that tenants are on.
      if (!permit || (permit.tenant && !call.hasTenants)) return askServers(call.url);
      if (this.isLeftToServers(request)) return askServers(call.url);
      const blocked = this.blockUnfenced(request, permit);
      if (blocked) return blocked;
      return chain(this.freshnessInPlaceOfServers(request), (freshness) => {
        // A revocation that was committed before the fence has arrived by now.
        if (!permit.isCurrent || this.isLeftToServers(request)) return askServers(call.url);
        call.caller.assume(permit);
        return this.find(grantedRead(request, permit, this.view.tables, permit), freshness);
      });
    });
  }

  private freshnessInPlaceOfServers({ spec, options, isHit }: ReadRequest): Freshness | Promise<Freshness> {
    if (spec.needsServerSettings) return chain(this.briefFence.pass(), () => FRESH);
    return isHit ? FRESH : this.freshness(options);
  }

  /** The result of a blocking query can come to depend on the servers' configuration while it waits. */
  private isLeftToServers({ spec: { needsServerSettings }, options }: ReadRequest): boolean {
    if (!needsServerSettings || this.view.disconnectedMs > 0) return false;
    return options.index > 0 || needsServerSettings(this.view.tables);
  }

  /**
   * A client that has the current answer will wait anyway, so its fence need only have passed when it gets the next one. Returns
   * undefined for every other read, and for one that would fail: an error needs a fence, too.
   */
  private blockUnfenced(request: ReadRequest, permit?: Permit): ParkedReply | undefined {
    const { call, options } = request;
    if (!this.view.deferFence || !mayDeferFence(options) || asksForPeer(call.reach, call.query)) return undefined;
    const read = attempt(() => {
      const grant = permit ?? call.caller.grant();
      return grant instanceof Promise ? undefined : grantedRead(request, grant, this.view.tables, permit);
    });
    const answer = read && this.parking.answers.known(read.question);
    if (!answer || answer.index > options.index) return undefined;
    this.requireRoom();
    const fence = this.view.deferFence();
    if (!fence) return undefined;
    if (permit) call.caller.assume(permit);
    return this.block(read, answer, FRESH, fence);
  }

  /** Waits until the view is as current as required. Returns how current it is. */
  private freshness(options: ReadOptions): Freshness | Promise<Freshness> {
    if (options.consistency !== 'stale') return chain(this.fence.pass(), () => FRESH);
    return chain(options.maxStaleMs === Infinity ? this.status.recent() : this.status.get(), (status) => {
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
        // The rows may have disappeared during a long query.
        if (request.permit?.isCurrent === false) return askServers(call.url);
        if (mayBlock && answer.index <= options.index) {
          this.requireRoom();
          return this.block(request, answer, freshness);
        }
        const { disconnectedMs } = this.view;
        const reply = replyOf(request, answer, freshness, disconnectedMs);
        // The shortcut finds answers by URL alone. A variant depends on more, and the answer to a POST on its body.
        const isOfUrl = call.method === 'GET' && request.spec.variant === undefined && !request.isPersonal;
        const isRepeatable = !options.cached || (request.isHit && disconnectedMs === 0);
        if (isOfUrl && !mayBlock && isRepeatable && options.maxStaleMs === Infinity && hasTenantOfTarget(call)) {
          const target = call.caller.scopedTarget(call.url);
          const staleness = request.isHit ? 'cached' : options.consistency === 'stale' ? freshness : undefined;
          const { grant } = request;
          this.parking.answers.alias(target, {
            answer,
            grant,
            tenant: call.tenant,
            route: call.route,
            headers: reply.headers,
            staleness,
          });
        }
        return reply;
      },
    );
  }

  private requireRoom(): void {
    if (this.parking.parked >= this.options.limits.blockingQueriesMax) throw tooManyQueries();
  }

  private block(request: GrantedRead, answer: Answer, freshness: Freshness, fence?: DeferredFence): ParkedReply {
    const { call, options, question, permit } = request;
    const { defaultQueryTimeMs, maxQueryTimeMs } = this.options;
    const waitMs = options.waitMs <= 0 ? defaultQueryTimeMs : Math.min(options.waitMs, maxQueryTimeMs);
    const jitter = Math.floor(JITTER_STEPS * this.random.next()) / JITTER_STEPS;
    const jitterMs = (waitMs / MAX_WAIT_JITTER_FRACTION) * jitter;
    const above = options.index;
    const endMs = permit ? performance.now() + waitMs : 0;
    call.closeRequestBody();
    return new ParkedReply((send) => {
      let failure: Error | undefined;
      let forget = NOTHING;
      let unwatch = NOTHING;
      const release = this.parking.park(question, answer, above, waitMs + jitterMs, call, (final) => {
        forget();
        unwatch();
        const isFenced = !fence || (fence.end() && final.isCurrent) || call.isOver;
        const isGranted = request.grant.isCurrent && !this.isStagedSince(request);
        if (failure) send(failureReply(request, failure));
        else if (isGranted && isFenced) send(replyOf(request, final, freshness, this.view.disconnectedMs));
        else if (permit && !isGranted) send(handedOver(request, endMs - performance.now()));
        else void this.askAgain(request).then(send);
      });
      if (call.isOver) return;
      forget = permit ? permit.hold(release) : this.granted.add(request.grant, release);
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

  /** The token or its policies have changed during the wait, or its fence has not passed: the client gets what it may read now. */
  private async askAgain(request: GrantedRead): Promise<Reply> {
    const { call, spec, options } = request;
    try {
      call.caller.renew();
      const reply = (await this.read(call, spec, { ...options, index: 0 })) as Reply;
      return reply.serverTarget === undefined ? reply : handedOver(request, 0);
    } catch (error) {
      const { status, message } = httpErrorOf(error) ?? serverError(String(error));
      return text(status, message);
    }
  }
}

/** The shortcut knows the URL and the token, but neither the headers nor whether tenants were on when the request arrived. */
const hasTenantOfTarget = (call: Call): boolean =>
  call.hasTenants
    ? call.header('x-consul-namespace') === undefined && call.header('x-consul-partition') === undefined
    : !showsTenants();

/** Servers report deferred fences at least every 5 s, so a short wait would often need an ordinary one as well. */
const DEFERRING_WAIT_MS_MIN = 10_000;

const mayDeferFence = ({ index, consistency, cached, waitMs }: ReadOptions): boolean =>
  index > 0 && consistency !== 'stale' && !cached && (waitMs <= 0 || waitMs >= DEFERRING_WAIT_MS_MIN);

function attempt<T>(run: () => T): T | undefined {
  try {
    return run();
  } catch {
    return undefined;
  }
}

const NOTHING = (): void => undefined;

/** `dc` must be empty or this datacenter. */
export function checkDatacenter(dc: string, own: string): void {
  if (dc !== '' && dc !== own) throw serverError('No path to datacenter');
}
