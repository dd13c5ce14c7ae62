import { canReadTopicName, canReadWhole, decodeTerms, UNLIMITED, type DecodedTerms, type Lack } from '@tribune/acl';
import { BoundedMap, declareSize, type Clock } from '@tribune/platform';
import { NO_ACLS, type FeedEvent, type FeedRequest, type Topic } from '@tribune/protocol';
import { topicKey, topicSnapshot, type Replica } from '@tribune/state-store';
import { DEFAULT_TENANT, isSameTenant } from '@tribune/tenancy';
import type { AgeRule } from '../age-rule';
import { BEFORE_TOKEN_IDS, idAfter } from '../subscription-ids';
import { Admission } from './admission';
import { LeasedPermit, TokenLease, TopicLease, type Permit } from './permit';
import type { Applicant, Permits, PermitUse } from './permits';
import { TopicSizes } from './topic-sizes';

export interface TokenOptions {
  /** Responses name the default policy, so the agent answers only if the server has the same one. It can be `NO_ACLS`. */
  readonly defaultPolicy: string;
  /** Without a server, permits stay valid for this long. */
  readonly offlineMs: number;
  /** Is told of the permissions that a token did not have for a request that this agent has answered. */
  readonly noteLacks?: (secret: string, lacks: readonly Lack[]) => void;
}

export interface TokenFeed {
  readonly replica: Replica;
  readonly clock: Clock;
  send(request: FeedRequest): void;
  /** The request for a topic, with the position from which it can be resumed. */
  subscription(id: number, topic: Topic): FeedRequest & { kind: 'subscribe' };
  readonly rule: AgeRule;
  disconnectedMs(): number;
  /** The cluster is new, and its tokens may still be created or restored. */
  isRebuilt(): boolean;
  /** Returns whether rows of the topic are stored for outages. A newer response of a server would make them useless. */
  isStored?(topic: Topic): boolean;
  /** The rows of this subscription are about to disappear. */
  dropping(id: number, topic: Topic): void;
  /** The server does not know this token, or gives it other permissions than before. */
  revoked?(secret: string): void;
}

/** The limit for tokens and their topics together. */
const LEASES_MAX = 2_048;
/** This much further room is for cached reads, on which clients rely during an outage. */
const CACHED_RESERVE = 256;
/** When the room is full, idle leases are evicted until this many are left. */
const LEASES_AFTER_EVICTION = 1_536;
const SECRET_LENGTH_MAX = 1_024;
/** Servers handle the reads of longer names. */
const TOPIC_LENGTH_MAX = 1_024;
const KEEP_MS = declareSize({ name: 'replica.idleTopicMs', default: 60_000, min: 1_000, changesResults: true });
const CACHED_KEEP_MS = declareSize({
  name: 'replica.idleCachedTopicMs',
  default: 3_600_000,
  min: 1_000,
  changesResults: true,
});
/** A blocking query that counts for a rate limit waits at a server, by default for up to ten minutes, and does not hold its lease. */
const COUNTED_KEEP_MS = 660_000;
/** A refusal is not questioned for this long. */
const REFUSED_MS = 30_000;
const REBUILT_REFUSED_MS = 1_000;
/** A topic that did not fit is expensive to send, so the agent rarely asks for it again. */
const OVERSIZED_MS = 600_000;
/** While the cache is this small, it takes the topic of every stale read, whose client will also ask during an outage. */
const FEW_LEASES = 128;
/** This much further room is for the first stale read of a service or node. Without ACLs, it is for any first read, on which programs also rely. */
const FIRST_READ_LEASES = 512;
/** First reads may fill this share of the cache, and a single topic that exceeds it is oversized. */
const LARGE_SHARE = 1 / 4;

const UNLIMITED_TERMS: DecodedTerms = {
  accessor: '',
  expiresMs: Infinity,
  tenant: DEFAULT_TENANT,
  policies: [],
  authorizer: UNLIMITED,
  hasTenants: false,
};

type Lease = TokenLease | TopicLease;

type Asked = ReturnType<Permits['get']>;

const hasTopics = (lease: Lease): boolean => lease instanceof TokenLease && lease.sponsored.size > 0;

function permitOf(token: TokenLease, topic: TopicLease | undefined, use: PermitUse): Permit | undefined {
  if (!token.isCurrent || (topic && topic.stage !== 'granted')) return undefined;
  if (topic?.isCounted && use === 'held') for (const lease of [token, topic]) lease.use(COUNTED_KEEP_MS);
  return new LeasedPermit(token, topic);
}

const keepMsOf = (use: PermitUse): number => (use === 'cached' ? CACHED_KEEP_MS : KEEP_MS).value;

/**
 * A client agent's cache: the tokens of clients and the topics that they read, on the feed of a partial view. The server sends a topic
 * for one token, its sponsor. All tokens of the sponsor's tenant read those rows, each with its own permissions.
 */
export class TokenTopics implements Permits {
  areUnrestricted = false;
  private readonly leases = new Map<number, Lease>();
  private readonly tokens = new Map<string, TokenLease>();
  /** A topic has one lease for each tenant that reads it, because the tenant decides whether its reads count for a rate limit. */
  private readonly topics = new Map<string, TopicLease[]>();
  private readonly filling = new Set<TopicLease>();
  /** The end of each refusal, on the monotonic clock. */
  private readonly refused = new BoundedMap<string, number>({ sizeMax: LEASES_MAX });
  private server: 'unknown' | 'serves' | 'declines' = 'unknown';
  private readonly admission = new Admission();
  private readonly sizes: TopicSizes;
  private lastId = BEFORE_TOKEN_IDS;

  constructor(
    private readonly options: TokenOptions,
    private readonly feed: TokenFeed,
  ) {
    this.sizes = new TopicSizes(feed.replica);
  }

  get areServed(): boolean {
    return this.server === 'serves';
  }

  get size(): number {
    return this.leases.size;
  }

  get bytes(): number {
    return this.sizes.bytes;
  }

  get hasAcls(): boolean {
    return this.options.defaultPolicy !== NO_ACLS;
  }

  get(who: Applicant, topic: Topic | undefined, use: PermitUse): Asked {
    const secret = this.followedAs(who.token);
    const token = this.tokens.get(secret) ?? (this.hasRoom(use) ? this.askForToken(secret, who) : undefined);
    if (!token) return undefined;
    this.feed.rule.requireToken(this.feed.disconnectedMs());
    token.use(keepMsOf(use));
    if (topic) return this.permitFor(token, topic, use);
    return token.stage === 'asked'
      ? token.decided.then(() => permitOf(token, undefined, use))
      : permitOf(token, undefined, use);
  }

  isCrowdedFor(secret: string, topic?: Topic): boolean {
    if (!this.areServed || this.size < LEASES_MAX / 2) return false;
    return !(topic ? this.topics.has(topicKey(topic)) : this.tokens.has(this.followedAs(secret)));
  }

  /** Returns the encoded permissions of a token that is followed. Without ACLs, there are none. */
  termsOf(secret: string): string | undefined {
    return this.hasAcls ? this.tokens.get(secret)?.granted?.text : undefined;
  }

  /** Lists the secrets and the encoded permissions of all such tokens. */
  *granted(): Generator<readonly [string, string]> {
    for (const { secret, granted } of this.tokens.values()) if (granted && this.hasAcls) yield [secret, granted.text];
  }

  /** Asks whether a token is unchanged, without following it. Returns the id with which the server refuses it otherwise. */
  review(hashes: { readonly secretHash: string; readonly termsHash: string }): number {
    const id = this.nextId();
    this.feed.send({ kind: 'review', id, ...hashes });
    return id;
  }

  /** Must be called before the replica gets the event. */
  receive(event: FeedEvent): void {
    if (event.kind === 'progress') return this.server === 'unknown' ? this.meet(event) : this.noteCounted(event);
    const lease = this.leases.get(event.id);
    if (!lease || event.kind === 'resumed') return;
    if (event.kind === 'refused') this.replace(lease);
    else if (event.kind !== 'granted') this.weigh(lease as TopicLease, event);
    else if (lease instanceof TokenLease) this.grant(lease, event.terms);
  }

  /** The replica has made new rows visible. */
  shown(): void {
    if (this.feed.replica.isComplete) this.sizes.measure(this.feed.replica.view.tables);
    this.shed();
    for (const lease of this.filling) {
      if (!this.feed.replica.isReady(lease.id)) continue;
      this.filling.delete(lease);
      lease.settle('granted');
    }
  }

  /** Granted permits outlast the stream: stale reads go on, and the next server is asked to confirm them. */
  lost(): void {
    this.server = 'unknown';
    for (const lease of this.leases.values()) if (lease.stage === 'asked') this.end(lease);
  }

  /** The servers are those of another cluster, in which no decision so far counts. */
  reset(): void {
    for (const lease of this.leases.values()) this.end(lease);
    this.refused.clear();
  }

  /** No further token gets a permit, whatever its rules. A request that was lost with its feed is no sign of that. */
  get areUnavailable(): boolean {
    return this.server === 'declines' || !this.hasRoom('held');
  }

  /** Returns whether the server has just refused this topic to the token. */
  isRefused(secret: string, topic: Topic): boolean {
    return this.refused.has(refusalKey(this.followedAs(secret), topic));
  }

  /** Nothing is dropped during an outage, when it could not be fetched again. */
  dropIdle(passedMs: number): void {
    if (!this.areServed) return;
    const idle = [...this.leases.values()].filter((lease) => lease.age(passedMs));
    for (const lease of idle) if (lease instanceof TopicLease) this.end(lease);
    if (this.feed.replica.isComplete) for (const lease of idle) if (lease instanceof TokenLease) this.retire(lease);
    if (this.size >= LEASES_MAX) this.evict();
    const nowMs = this.feed.clock.monotonicMs();
    this.admission.sweep(nowMs);
    for (const [key, untilMs] of this.refused) if (untilMs <= nowMs) this.refused.delete(key);
  }

  /** Cached reads of short-lived names would otherwise keep all other reads out for an hour. */
  private evict(): void {
    const idle = [...this.leases.values()].filter((lease) => KEEP_MS.isExceededBy(lease.idleMs) && !hasTopics(lease));
    idle.sort((a, b) => b.idleMs - a.idleMs);
    for (const lease of idle.slice(0, this.size - LEASES_AFTER_EVICTION)) this.end(lease);
  }

  private readonly isUsable = (expiresMs: number): boolean =>
    this.feed.rule.trustsToken(this.feed.disconnectedMs()) &&
    (expiresMs === Infinity || this.feed.clock.wallMs() <= expiresMs);

  private meet({ defaultPolicy }: FeedEvent & { kind: 'progress' }): void {
    this.server = defaultPolicy === this.options.defaultPolicy ? 'serves' : 'declines';
    this.areUnrestricted = this.areServed && !this.hasAcls;
    for (const lease of [...this.tokens.values(), ...[...this.topics.values()].flat()]) {
      lease.isCounted = false;
      if (this.areServed) this.send(lease);
      else this.end(lease);
    }
  }

  private noteCounted({ countedIds, uncountedIds }: FeedEvent & { kind: 'progress' }): void {
    const note = (id: number, isCounted: boolean): void => {
      const lease = this.leases.get(id);
      if (lease) lease.isCounted = isCounted;
    };
    countedIds?.forEach((id) => note(id, true));
    uncountedIds?.forEach((id) => note(id, false));
  }

  private hasRoom(use: PermitUse): boolean {
    return this.size < LEASES_MAX + (use === 'cached' ? CACHED_RESERVE : 0);
  }

  /** @param patience how often the token still waits to learn whether it can share another's topic */
  private permitFor(token: TokenLease, topic: Topic, use: PermitUse, patience = 2): Asked {
    const { granted, stage } = token;
    if (stage === 'ended' || (granted && !canReadTopicName(granted.authorizer, topic))) return undefined;
    const known = this.topics.get(topicKey(topic))?.find(({ sponsor }) => mayShare(sponsor, token));
    const lease = known ?? (this.hasRoom(use) && this.pays(topic, use) ? this.askForTopic(token, topic) : undefined);
    if (!lease) return undefined;
    if (lease.sponsor !== token && (stage === 'asked' || lease.stage === 'asked')) {
      const again = (): Asked => this.permitFor(token, topic, use, patience - 1);
      return patience > 0 ? (stage === 'asked' ? token : lease).decided.then(again) : undefined;
    }
    if (use === 'cached' && !this.outlastsSponsor(lease, token)) return undefined;
    lease.use(keepMsOf(use));
    lease.addReader(token);
    return lease.stage === 'asked'
      ? lease.decided.then(() => permitOf(token, lease, use))
      : permitOf(token, lease, use);
  }

  /**
   * Returns whether the token still gets its answer in an outage after the sponsor has gone. Otherwise it needs a server's response,
   * which is kept for it. No such response replaces the entries that authorize connections.
   */
  private outlastsSponsor(lease: TopicLease, token: TokenLease): boolean {
    const { sponsor, topic } = lease;
    return sponsor === token || topic.kind === 'entries' || this.feed.isStored?.(topic) || this.readsAll(token, lease);
  }

  private readsAll(token: TokenLease, { id, topic, checked }: TopicLease): boolean {
    const { replica } = this.feed;
    const [known, version] = [checked.get(token), replica.versionOf(id)];
    if (known?.version === version) return known.isWhole;
    const rows = Iterator.from(topicSnapshot(replica.view.tables, topic));
    const isWhole = rows.every((row) => canReadWhole(token.granted!.authorizer, row));
    checked.set(token, { version, isWhole });
    return isWhole;
  }

  /** What is watched always pays. Keys that are only read leave half of the room to that. */
  private pays(topic: Topic, use: PermitUse): boolean {
    if (use === 'held' || use === 'cached' || this.takesFirstRead(topic, use === 'stale')) return true;
    if (topic.kind === 'kvPrefix' && this.size >= LEASES_MAX / 2) return false;
    return (
      this.admission.admits(topicKey(topic), this.feed.clock.monotonicMs()) || this.feed.isStored?.(topic) === true
    );
  }

  /** What is read only once must not displace the topics that are in use. */
  private takesFirstRead({ kind }: Topic, isStale: boolean): boolean {
    const isWanted = !this.hasAcls || (isStale && (kind === 'service' || kind === 'node'));
    const hasRoom = isWanted && this.sizes.shareOf() < (isStale ? 2 : 1) * LARGE_SHARE;
    return this.size < (hasRoom ? FIRST_READ_LEASES : 0) + (isStale ? FEW_LEASES : 0);
  }

  /** The servers count a followed token as used, so an idle one hands its topics to other readers. Their rows stay. */
  private retire(token: TokenLease): void {
    for (const lease of token.sponsored) {
      const successor = this.successorOf(lease);
      if (!successor) continue;
      token.sponsored.delete(lease);
      (lease.sponsor = successor).sponsored.add(lease);
      this.feed.replica.interrupt(lease.id);
      this.send(lease);
    }
    this.end(token);
  }

  /** Ends a refused token or topic. The server has stopped sending such topics, so they are loaded again for other readers. */
  private replace(refused: Lease): void {
    const lost = refused instanceof TokenLease ? [...refused.sponsored] : [refused];
    const successors = lost.map((lease) => this.successorOf(lease));
    this.refuse(refused);
    lost.forEach(({ topic, keepMs, readers }, at) => {
      const lease = successors[at] && this.askForTopic(successors[at], topic);
      lease?.use(keepMs);
      for (const reader of readers) lease?.addReader(reader);
    });
  }

  /** Returns another token that has read the topic, and may read all its rows. */
  private successorOf(lease: TopicLease): TokenLease | undefined {
    const fits = (token: TokenLease): boolean =>
      token !== lease.sponsor && token.isCurrent && token.idleMs <= token.keepMs && this.readsAll(token, lease);
    return lease.stage === 'granted' ? lease.readers.values().find(fits) : undefined;
  }

  private weigh(lease: TopicLease, event: FeedEvent & { kind: 'snapshot' | 'deltas' }): void {
    this.sizes.add(lease, event);
    this.shed();
  }

  private shed(): void {
    for (let largest = this.sizes.surplus; largest; largest = this.sizes.surplus)
      this.refuse(largest, !this.hasAcls && this.sizes.shareOf(largest) > LARGE_SHARE ? OVERSIZED_MS : undefined);
  }

  private followedAs(secret: string): string {
    return this.hasAcls ? secret : '';
  }

  private askForToken(secret: string, { origin: { node, address } }: Applicant): TokenLease | undefined {
    if (secret.length > SECRET_LENGTH_MAX || !this.mayAsk(refusalKey(secret))) return undefined;
    const lease = new TokenLease(this.nextId(), secret, { node, address }, this.isUsable, (lacks) =>
      this.options.noteLacks?.(secret, lacks),
    );
    this.tokens.set(secret, lease);
    this.leases.set(lease.id, lease);
    this.send(lease);
    return lease;
  }

  private askForTopic(token: TokenLease, topic: Topic): TopicLease | undefined {
    if (topicKey(topic).length > TOPIC_LENGTH_MAX || !this.mayAsk(refusalKey(token.secret, topic))) return undefined;
    const lease = new TopicLease(this.nextId(), token, topic);
    token.sponsored.add(lease);
    this.topics.set(topicKey(topic), [...(this.topics.get(topicKey(topic)) ?? []), lease]);
    this.leases.set(lease.id, lease);
    this.filling.add(lease);
    this.feed.replica.subscribe(lease.id, topic);
    this.send(lease);
    return lease;
  }

  private mayAsk(key: string): boolean {
    const isRefused = (this.refused.get(key) ?? -Infinity) > this.feed.clock.monotonicMs();
    return this.areServed && !isRefused;
  }

  private nextId(): number {
    return (this.lastId = idAfter(this.lastId, this.leases));
  }

  /** Without ACLs, the agent names a token only for keys, where it decides on canary values. */
  private send(lease: Lease): void {
    const { feed, hasAcls } = this;
    if (lease instanceof TopicLease) {
      const tokenId = hasAcls || lease.topic.kind === 'kvPrefix' ? lease.sponsor.id : undefined;
      return feed.send({ ...feed.subscription(lease.id, lease.topic), forCache: true, tokenId });
    }
    feed.send({ kind: 'token', id: lease.id, secret: lease.secret, ...lease.place });
    if (!hasAcls) this.grant(lease, NO_ACLS);
  }

  private grant(lease: TokenLease, text: string): void {
    // The token may have changed while this agent changed servers.
    if (lease.granted) return lease.granted.text === text ? undefined : this.replace(lease);
    try {
      lease.granted = { ...(this.hasAcls ? decodeTerms(text) : UNLIMITED_TERMS), text };
    } catch {
      // A newer server knows rules that this agent does not, and answers in its place.
      return this.refuse(lease);
    }
    lease.settle('granted');
  }

  /** A token that has changed is asked for again at once. */
  private refuse(lease: Lease, forMs = this.feed.isRebuilt() ? REBUILT_REFUSED_MS : REFUSED_MS): void {
    const isTopic = lease instanceof TopicLease;
    if (!isTopic) this.feed.revoked?.(lease.secret);
    if (isTopic || lease.stage === 'asked') {
      const key = isTopic ? refusalKey(lease.sponsor.secret, lease.topic) : refusalKey(lease.secret);
      this.refused.set(key, this.feed.clock.monotonicMs() + forMs);
    }
    this.end(lease);
  }

  private end(lease: Lease): void {
    if (!this.leases.delete(lease.id)) return;
    this.feed.send({ kind: 'unsubscribe', id: lease.id });
    if (lease instanceof TokenLease) {
      this.tokens.delete(lease.secret);
      lease.settle('ended');
      for (const topic of lease.sponsored) this.end(topic);
      return;
    }
    const key = topicKey(lease.topic);
    const others = this.topics.get(key)!.filter((one) => one !== lease);
    if (others.length > 0) this.topics.set(key, others);
    else this.topics.delete(key);
    lease.sponsor.sponsored.delete(lease);
    this.filling.delete(lease);
    this.sizes.delete(lease);
    lease.settle('ended');
    this.feed.dropping(lease.id, lease.topic);
    this.feed.replica.unsubscribe(lease.id);
  }
}

/** Two tokens have the same tenant, or one of them is not known yet. */
const mayShare = ({ granted: a }: TokenLease, { granted: b }: TokenLease): boolean =>
  !a || !b || isSameTenant(a.tenant, b.tenant);

const refusalKey = (secret: string, topic?: Topic): string => JSON.stringify([secret, topic && topicKey(topic)]);
