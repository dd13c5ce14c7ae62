import { canReadTopicName, decodeTerms, UNLIMITED, type DecodedTerms, type Lack } from '@tribune/acl';
import { BoundedMap, declareSize, type Clock } from '@tribune/platform';
import { NO_ACLS, type FeedEvent, type FeedRequest, type Topic } from '@tribune/protocol';
import { topicKey, type Replica } from '@tribune/state-store';
import { DEFAULT_TENANT } from '@tribune/tenancy';
import type { AgeRule } from '../age-rule';
import { BEFORE_TOKEN_IDS, idAfter } from '../subscription-ids';
import { Admission } from './admission';
import { BorrowedPermit, TokenLease, TopicLease, type Permit } from './permit';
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
/** Without ACLs, this much further room is for the first read of any kind, because programs rely on a stale read after a single other one. */
const FIRST_READ_LEASES = 512;
/** First reads may fill this share of the cache, and a single topic that exceeds it is oversized. */
const LARGE_SHARE = 1 / 4;

const UNLIMITED_TERMS: DecodedTerms = {
  accessor: '',
  expiresMs: Infinity,
  tenant: DEFAULT_TENANT,
  authorizer: UNLIMITED,
  hasTenants: false,
};

type Lease = TokenLease | TopicLease;

const hasTopics = (lease: Lease): boolean => lease instanceof TokenLease && lease.topics.size > 0;

function used(lease: Lease, use: PermitUse): Permit | undefined {
  if (lease.isCounted && use === 'held') lease.keepMs = Math.max(lease.keepMs, COUNTED_KEEP_MS);
  return lease.isCurrent ? lease : undefined;
}

/** A client agent's cache: the tokens of clients and the topics that they read, on the feed of a partial view. The server decides about each of them. */
export class TokenTopics implements Permits {
  areUnrestricted = false;
  /** In the order of creation, so a token comes before its topics. */
  private readonly leases = new Map<number, Lease>();
  private readonly tokens = new Map<string, TokenLease>();
  /** One granted lease for each topic and tenant, whose rows other tokens can borrow. */
  private readonly lenders = new Map<string, TopicLease>();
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

  get(who: Applicant, topic: Topic | undefined, use: PermitUse): ReturnType<Permits['get']> {
    const secret = this.followedAs(who.token);
    const token = this.tokens.get(secret) ?? (this.hasRoom(use) ? this.askForToken(secret, who) : undefined);
    const lease = token && topic ? (token.topics.get(topicKey(topic)) ?? this.newTopic(token, topic, use)) : token;
    if (!lease) return undefined;
    this.feed.rule.requireToken(this.feed.disconnectedMs());
    if (lease instanceof BorrowedPermit) return lease.isCurrent ? lease : undefined;
    lease.keepMs = Math.max(lease.keepMs, use === 'cached' ? CACHED_KEEP_MS.value : KEEP_MS.value);
    return lease.stage === 'asked' ? lease.decided.then(() => used(lease, use)) : used(lease, use);
  }

  isCrowdedFor(secret: string, topic?: Topic): boolean {
    if (!this.areServed || this.size < LEASES_MAX / 2) return false;
    const token = this.tokens.get(this.followedAs(secret));
    return !(topic ? token?.topics.has(topicKey(topic)) : token);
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
    if (event.kind === 'refused') this.refuse(lease);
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
      this.lenders.set(lenderKey(lease.token, lease.topic), lease);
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
    for (const lease of this.leases.values()) if (lease.age(passedMs) && !hasTopics(lease)) this.end(lease);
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
    for (const lease of this.leases.values()) {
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

  private newTopic(token: TokenLease, topic: Topic, use: PermitUse): TopicLease | BorrowedPermit | undefined {
    const borrowed = use === 'once' || use === 'stale' ? this.borrow(token, topic) : undefined;
    if (borrowed && use === 'once') return borrowed;
    return (this.hasRoom(use) && this.pays(token, topic, use) ? this.askForTopic(token, topic) : undefined) ?? borrowed;
  }

  /** What is watched always pays. Keys that are only read leave half of the room to that. */
  private pays(token: TokenLease, topic: Topic, use: PermitUse): boolean {
    if (use === 'held' || use === 'cached' || this.takesFirstRead(use === 'stale')) return true;
    token.keepMs = Math.max(token.keepMs, KEEP_MS.value);
    token.idleMs = 0;
    if (topic.kind === 'kvPrefix' && this.size >= LEASES_MAX / 2) return false;
    return (
      this.admission.admits(topicKey(topic), this.feed.clock.monotonicMs()) || this.feed.isStored?.(topic) === true
    );
  }

  /** What is read only once must not displace the topics that are in use. */
  private takesFirstRead(isStale: boolean): boolean {
    const hasRoom = !this.hasAcls && this.sizes.shareOf() < (isStale ? 2 : 1) * LARGE_SHARE;
    return this.size < (hasRoom ? FIRST_READ_LEASES : 0) + (isStale ? FEW_LEASES : 0);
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

  /** The lender has the same tenant, so its reads count for a rate limit if this token's do. */
  private borrow(token: TokenLease, topic: Topic): BorrowedPermit | undefined {
    const lender = token.granted && topic.kind !== 'entries' ? this.lenders.get(lenderKey(token, topic)) : undefined;
    if (!lender || !canReadTopicName(token.authorizer, topic)) return undefined;
    token.keepMs = Math.max(token.keepMs, KEEP_MS.value);
    return new BorrowedPermit(token, lender);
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
    token.topics.set(topicKey(topic), lease);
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
      const tokenId = hasAcls || lease.topic.kind === 'kvPrefix' ? lease.token.id : undefined;
      return feed.send({ ...feed.subscription(lease.id, lease.topic), forCache: true, tokenId });
    }
    feed.send({ kind: 'token', id: lease.id, secret: lease.secret, ...lease.place });
    if (!hasAcls) this.grant(lease, NO_ACLS);
  }

  private grant(lease: TokenLease, text: string): void {
    // The token may have changed while this agent changed servers.
    if (lease.granted) return lease.granted.text === text ? undefined : this.refuse(lease);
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
      const key = isTopic ? refusalKey(lease.token.secret, lease.topic) : refusalKey(lease.secret);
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
      for (const topic of lease.topics.values()) this.end(topic);
      return;
    }
    lease.token.topics.delete(topicKey(lease.topic));
    const key = lease.token.granted && lenderKey(lease.token, lease.topic);
    if (key && this.lenders.get(key) === lease) this.lenders.delete(key);
    this.filling.delete(lease);
    this.sizes.delete(lease);
    lease.settle('ended');
    this.feed.dropping(lease.id, lease.topic);
    this.feed.replica.unsubscribe(lease.id);
  }
}

const lenderKey = ({ tenant }: TokenLease, topic: Topic): string =>
  `${tenant?.partition}/${tenant?.namespace} ${topicKey(topic)}`;

const refusalKey = (secret: string, topic?: Topic): string => JSON.stringify([secret, topic && topicKey(topic)]);
