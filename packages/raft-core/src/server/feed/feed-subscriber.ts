import { CodedError, declareSize, eventLoopTurns, systemClock } from '@tribune/platform';
import { type FeedEvent, type FeedRequest, type FeedStream, type IntentionPolicy, type Topic } from '@tribune/protocol';
import { encodeDeltas, memoryOf, topicKey } from '@tribune/state-store';
import type { ClientTokens } from './client-tokens';
import type { StreamFences } from './deferred-fences';
import type { FeedCharge } from './feed-charge';
import type { Batch, History } from './history';
import type { FeedVisibility } from './feed-visibility';
import type { SnapshotQueue } from './snapshot-queue';
import { Subscriptions, type Subscription } from './subscriptions';
import { ALL, type TopicRegistry } from './topic-registry';

class FeedError extends CodedError<{ code: 'FEED_ENDED' } | { code: 'FEED_TOO_MANY_REQUESTS' }> {}

/** What all subscribers share. */
export interface SharedFeed {
  /** Everything up to here can be sent. */
  readonly revision: number;
  readonly lineage: string | undefined;
  readonly isCurrent: boolean;
  readonly isWhole: boolean;
  readonly followsLeader: boolean;
  readonly intentionPolicy?: IntentionPolicy | undefined;
  readonly loweredValueLimit: number | undefined;
  readonly history: History;
  readonly topics: TopicRegistry<FeedSubscriber>;
  readonly snapshots: SnapshotQueue;
  sharedIndexesAt(revision: number): readonly number[] | undefined;
  /** The rows for a new subscription, and their revision. */
  cut(topic: Topic): { readonly revision: number; readonly chunks: Iterable<Uint8Array> };
  /** Whether the topic certainly has the same rows as at `position`. */
  isUnchanged(topic: Topic, position: number): boolean;
  /** This subscriber needs progress events even for batches without changes for it. */
  await(subscriber: FeedSubscriber): void;
}

/** The rows of a subscription at one revision. The first chunk is encoded, and the others when they are read. */
interface Snapshot {
  readonly kind: 'rows';
  readonly revision: number;
  readonly head: IteratorResult<Uint8Array>;
  readonly rest: Iterator<Uint8Array>;
}

/**
 * A subscriber can be ahead of this server, which then catches up. If it is still ahead after this many heartbeats with a
 * leader, its rows are from a cluster that was replaced, and it gets a snapshot. One that names that cluster gets it at once.
 */
const HEARTBEATS_AHEAD_MAX = 3;
/** Smaller snapshots are sent without yielding to the event loop. */
const SMALL_CHUNK_BYTES = declareSize({ name: 'raft-core.smallChunkBytes', default: 16 << 10, min: 64 });
/** No client agent keeps a larger topic for its clients. */
const CACHED_BYTES_MAX = 32 << 20;
/** Requests that wait while the subscriber does not read its events. */
const REQUESTS_MAX = 65_536;
const REQUEST_BYTES_MAX = 64 << 20;

/**
 * One Feed stream. It stores only a position in the history per subscription. Events are created when the consumer asks for the
 * next one, so a slow consumer uses no memory; one that falls behind the history gets a snapshot.
 */
export class FeedSubscriber implements FeedStream {
  private readonly subscriptions = new Subscriptions();
  private readonly requests: FeedRequest[] = [];
  private requestBytes = 0;
  private awaited = 0;
  /** The history of the subscriber's rows while this server has yet to catch up with them. */
  private historyAhead: string | undefined;
  /** The subscriber has come with rows of a cluster that was replaced, so none of its positions count. */
  private hasFormerRows = false;
  /** No progress events before the first request. */
  private hasRequested = false;
  private progressDue = false;
  private restartDue = false;
  /** The subscriptions of clients' tokens must be checked again. */
  private reviewDue = false;
  /** The tokens of clients may have changed since they were last checked. */
  private tokensDue = false;
  /** It has had a snapshot since it last had nothing to do. */
  private hasBegunSnapshots = false;
  private heartbeatsAhead = 0;
  private hasSentProgress = false;
  private sentHistory: string | undefined;
  private ended: 'closed' | 'failed' | undefined;
  private resume: (() => void) | undefined;

  constructor(
    private readonly hub: SharedFeed,
    private readonly onEnd: () => void,
    /** Undefined: everything. */
    private readonly visibility?: FeedVisibility,
    private readonly tokens?: ClientTokens,
    private readonly fences?: StreamFences,
    private readonly charge?: FeedCharge,
  ) {}

  send(request: FeedRequest): void {
    if (request.kind === 'fence') return this.fences?.request(request.id);
    if (this.requests.length >= REQUESTS_MAX || this.requestBytes > REQUEST_BYTES_MAX) {
      this.fail();
      throw new FeedError({ code: 'FEED_TOO_MANY_REQUESTS' }, 'too many requests on a feed whose events are not read');
    }
    this.requests.push(request);
    this.requestBytes += memoryOf(request);
    this.wake();
  }

  close(): void {
    this.end('closed');
  }

  /** The server stops: the consumer's iterator throws. */
  fail(): void {
    this.end('failed');
  }

  /** Sends at least a progress event soon. */
  expectHeartbeat(): void {
    this.progressDue = true;
    this.expectReview();
    this.heartbeatsAhead = this.isAhead() && this.hub.followsLeader ? this.heartbeatsAhead + 1 : 0;
    if (this.heartbeatsAhead >= HEARTBEATS_AHEAD_MAX) this.restart();
  }

  /** The topic with this key has a new change. */
  expectChange(key: string): void {
    this.subscriptions.activate(key);
  }

  /** Something has changed that can withhold topics from the tokens of clients. */
  expectReview(): void {
    this.reviewDue = true;
  }

  /** The state was replaced: all positions are invalid. */
  restart(): void {
    this.restartDue = true;
    for (const subscription of this.subscriptions.all()) subscription.resumes = undefined;
  }

  hasReachedAwaited(): boolean {
    // A new cluster gets its ID only after its first election.
    if (this.isOfOtherCluster(this.historyAhead)) this.restart();
    else if (this.hub.revision < this.awaited) return false;
    this.historyAhead = undefined;
    return (this.progressDue = true);
  }

  wake(): void {
    this.tokensDue = this.tokens !== undefined;
    this.resume?.();
    this.resume = undefined;
  }

  [Symbol.asyncIterator](): AsyncIterator<FeedEvent> {
    return this.events();
  }

  private async *events(): AsyncGenerator<FeedEvent, undefined> {
    try {
      while (!this.ended) {
        if (this.visibility?.hasChanged()) this.restart();
        const request = this.requests.shift();
        if (request) yield* this.handle(request);
        else if (this.hasChanges()) yield* this.catchUp();
        else if (this.tokensDue) yield* this.refuseChangedTokens();
        else await this.untilWoken();
      }
    } finally {
      this.end('closed');
    }
    if (this.ended === 'failed') throw new FeedError({ code: 'FEED_ENDED' }, 'the server ended the feed');
    return undefined;
  }

  private untilWoken(): Promise<void> {
    this.hasBegunSnapshots = false;
    return new Promise((resolve) => (this.resume = resolve));
  }

  private async *handle(request: FeedRequest): AsyncGenerator<FeedEvent> {
    this.hasRequested = true;
    this.requestBytes -= memoryOf(request);
    if (request.kind === 'await') return this.await(request.revision);
    this.drop(request.id);
    if (request.kind === 'subscribe') yield* this.subscribe(request);
    if (request.kind === 'review' && !this.tokens?.confirms(request)) yield { kind: 'refused', id: request.id };
    if (request.kind !== 'token') return;
    yield this.tokens?.follow(request) ?? { kind: 'refused', id: request.id };
  }

  private async *subscribe({
    id,
    topic,
    fromRevision: knownRevision,
    history: resumes,
    tokenId,
    forCache = false,
  }: FeedRequest & { kind: 'subscribe' }): AsyncGenerator<FeedEvent> {
    const key = topicKey(topic);
    // A restarted server has the state with which it stopped, which can be older than a client agent's rows and stored answers.
    if (key !== ALL && !this.hub.isCurrent) return this.fail();
    if (tokenId !== undefined && key === ALL) return yield { kind: 'refused', id };
    if (!this.hasFormerRows && this.isOfOtherCluster(resumes)) {
      this.hasFormerRows = true;
      if (this.isAhead()) this.restart();
    }
    const fromRevision = this.hasFormerRows ? 0 : knownRevision;
    // Only `all` can be continued: other topics have no history without a subscriber.
    const isKept = key === ALL && fromRevision > 0 && this.hub.history.reaches(fromRevision);
    const continues = isKept && this.visibility?.mayContinueFrom(fromRevision) !== false;
    const subscription: Subscription = {
      id,
      topic,
      key,
      position: fromRevision,
      needsSnapshot: !continues,
      resumes: key === ALL ? undefined : resumes,
      tokenId,
      forCache,
    };
    this.hub.topics.use(topic, this);
    this.subscriptions.add(subscription);
    this.progressDue = true;
    if (fromRevision > this.hub.revision) {
      this.historyAhead ??= resumes;
      this.await(fromRevision);
    } else if (!continues) yield* this.sendSnapshot(subscription);
  }

  /** An earlier request may name a revision of a former cluster, so the latest one counts. */
  private await(revision: number): void {
    if (revision <= this.hub.revision) return void (this.progressDue = true);
    this.awaited = revision;
    this.hub.await(this);
  }

  private hasChanges(): boolean {
    if (this.restartDue || (this.progressDue && this.hasRequested)) return true;
    for (const subscription of this.subscriptions.active) if (this.isBehind(subscription)) return true;
    return this.revoked().length > 0 || (this.tokens?.hasReport === true && !this.isAhead());
  }

  /** One edit of a policy can concern all tokens of all agents, so they are resolved and refused in steps. */
  private async *refuseChangedTokens(): AsyncGenerator<FeedEvent> {
    this.tokensDue = false;
    for (const id of this.tokens!.outdated()) {
      if (eventLoopTurns.isSpent) await eventLoopTurns.next();
      const startMs = systemClock.monotonicMs();
      const hasChanged = this.tokens!.hasChanged(id);
      eventLoopTurns.charge(systemClock.monotonicMs() - startMs);
      if (!hasChanged) continue;
      this.progressDue = true;
      yield this.refuse(id);
    }
  }

  /** The subscriptions of clients' tokens that must end. */
  private revoked(): readonly number[] {
    const { tokens } = this;
    if (!tokens || !this.reviewDue) return [];
    const ids: number[] = [];
    for (const each of this.subscriptions.all()) if (!tokens.review(each)) ids.push(each.id);
    this.reviewDue = ids.length > 0;
    return ids;
  }

  private refuse(id: number): FeedEvent & { kind: 'refused' } {
    this.drop(id);
    return { kind: 'refused', id };
  }

  private get history(): string | undefined {
    const { lineage } = this.hub;
    return lineage && `${lineage}@${this.visibility?.id ?? ''}`;
  }

  /** The revisions of a cluster that was replaced say nothing about this one. A history begins with its cluster's ID. */
  private isOfOtherCluster(history: string | undefined): boolean {
    const { lineage } = this.hub;
    return history !== undefined && lineage !== undefined && history.split('.')[0] !== lineage.split('.')[0];
  }

  private isBehind(subscription: Subscription): boolean {
    return this.nextRevision(subscription) <= this.hub.revision;
  }

  /** The next revision with something to send; Infinity if there is none. */
  private nextRevision({ key, position }: Subscription): number {
    return key === ALL ? position + 1 : (this.hub.topics.nextChange(key, position) ?? Infinity);
  }

  /** Sends everything up to the current revision in order, then a progress event. */
  private async *catchUp(): AsyncGenerator<FeedEvent> {
    this.progressDue = false;
    const stale = this.restartDue ? this.subscriptions.all() : [...this.dueSnapshots(), ...this.behindHistory()];
    this.restartDue = false;
    for (const subscription of stale) yield* this.sendSnapshot(subscription);

    const target = this.hub.revision;
    // The tokens are checked after the target is fixed, so no progress passes a revocation.
    if (this.tokens) yield* this.refuseChangedTokens();
    for (const id of this.revoked()) yield this.refuse(id);
    const { active } = this.subscriptions;
    let behind = [...active].filter(({ needsSnapshot }) => !needsSnapshot);
    while (!this.ended && !this.restartDue) {
      behind = behind.filter((each) => active.has(each) && this.nextRevision(each) <= target);
      if (behind.length === 0) break;
      // The consumer fell behind the history while reading: the next round sends snapshots.
      if (behind.some((each) => this.isBehindHistory(each))) return;
      const next = Math.min(...behind.map((each) => this.nextRevision(each)));
      const batch = this.hub.history.next(next - 1);
      if (!batch || batch.last > target) break;
      yield* this.sendBatch(batch, behind);
    }
    if (this.ended || this.restartDue || this.isAhead()) return;
    // The server has caught up with a subscriber during this round: its snapshot comes before any progress.
    if (this.dueSnapshots().length > 0) return void (this.progressDue = true);
    for (const each of active) {
      each.position = target;
      if (this.nextRevision(each) === Infinity) active.delete(each);
    }
    yield this.progress(target);
  }

  private progress(revision: number): FeedEvent {
    const { history } = this;
    const event: FeedEvent = {
      kind: 'progress',
      revision,
      history: history === this.sentHistory ? undefined : history,
      defaultPolicy: this.hasSentProgress ? undefined : this.tokens?.defaultPolicy,
      intentionPolicy: this.hasSentProgress ? undefined : this.hub.intentionPolicy,
      fenceId: this.fences?.reportAt(revision),
      valueBytesMax: this.hub.loweredValueLimit,
      isOutdated: this.hub.isCurrent ? undefined : true,
      isIncomplete: this.hub.isCurrent || this.hub.isWhole ? undefined : true,
      sharedIndexes: this.subscriptions.has(ALL) ? undefined : this.hub.sharedIndexesAt(revision),
    };
    this.sentHistory = history;
    this.hasSentProgress = true;
    return this.tokens?.hasReport ? { ...event, ...this.tokens.takeReport() } : event;
  }

  private *sendBatch(batch: Batch, subscriptions: readonly Subscription[]): Generator<FeedEvent> {
    for (const subscription of subscriptions) {
      const { id, key, position, tokenId } = subscription;
      if (this.ended || this.nextRevision(subscription) > batch.last) continue;
      subscription.position = batch.last;
      if (tokenId !== undefined && !this.tokens?.mayRead(tokenId, batch.deltas(key, position))) {
        yield this.refuse(id);
        continue;
      }
      const visible = tokenId === undefined ? this.visibility?.select : undefined;
      const rows = batch.rows(key, position, visible);
      if (!rows) continue;
      this.charge?.(this.tokens?.clientOf(tokenId), rows.length);
      const steps = key === ALL ? batch.steps(position, visible) : undefined;
      yield { kind: 'deltas', id, revision: batch.last, rows, steps };
    }
  }

  /** The subscriber is ahead: a progress event would move it back. */
  private isAhead(): boolean {
    return [...this.subscriptions.active].some(({ position }) => position > this.hub.revision);
  }

  private dueSnapshots(): Subscription[] {
    return [...this.subscriptions.active].filter(
      ({ needsSnapshot, position }) => needsSnapshot && position <= this.hub.revision,
    );
  }

  private behindHistory(): Subscription[] {
    return [...this.subscriptions.active].filter((each) => this.isBehindHistory(each));
  }

  private isBehindHistory(each: Subscription): boolean {
    return !each.needsSnapshot && this.isBehind(each) && !this.hub.history.reaches(this.nextRevision(each) - 1);
  }

  /** True if the subscriber's rows are still those of the topic. */
  private resumeFromEarlierStream(subscription: Subscription): boolean {
    const { resumes, topic, position } = subscription;
    subscription.resumes = undefined;
    if (resumes === undefined || resumes !== this.history || !this.hub.isUnchanged(topic, position)) return false;
    subscription.position = this.hub.revision;
    subscription.needsSnapshot = false;
    return true;
  }

  /** Returns an event instead if the subscription is refused or needs no snapshot. */
  private takeSnapshot(subscription: Subscription): Snapshot | (FeedEvent & { kind: 'refused' | 'resumed' }) {
    const { id, topic, tokenId, forCache } = subscription;
    // The permissions may have changed while it waited.
    if (this.visibility?.hasChanged()) this.restart();
    // Such an agent would answer a token of another namespace from the default one.
    if ((tokenId !== undefined || forCache) && !this.tokens?.admits(subscription)) return this.refuse(id);
    if (this.resumeFromEarlierStream(subscription)) return { kind: 'resumed', id };
    const { revision, chunks } = this.hub.cut(topic);
    subscription.position = revision;
    subscription.needsSnapshot = false;
    const rest = chunks[Symbol.iterator]();
    return { kind: 'rows', revision, head: rest.next(), rest };
  }

  /** Waits for its turn, and yields to the event loop between chunks. */
  private async *sendSnapshot(subscription: Subscription): AsyncGenerator<FeedEvent> {
    const { id, tokenId } = subscription;
    const take = () => (this.ended ? undefined : this.takeSnapshot(subscription));
    const taken = await this.hub.snapshots.run(take, this.hasBegunSnapshots);
    this.hasBegunSnapshots = true;
    if (!taken) return;
    if (taken.kind !== 'rows') return yield taken;
    const { revision, rest } = taken;
    const visibility = tokenId === undefined ? this.visibility : undefined;
    let chunk = taken.head;
    let sentBytes = 0;
    for (let first = true; !this.ended && (first || !chunk.done); first = false) {
      const all: Uint8Array = chunk.done ? encodeDeltas([]) : chunk.value;
      const rows = visibility?.rows(all) ?? all;
      if (!chunk.done) {
        // Only the last chunk can be small: if the first one is, there are no more.
        if (!first || SMALL_CHUNK_BYTES.isExceededBy(rows.length)) await new Promise(setImmediate);
        chunk = rest.next();
      }
      sentBytes += rows.length;
      if (subscription.forCache && sentBytes > CACHED_BYTES_MAX) return yield this.refuse(id);
      this.charge?.(this.tokens?.clientOf(tokenId), rows.length);
      yield { kind: 'snapshot', id, revision, rows, first, last: chunk.done === true };
    }
  }

  private drop(id: number): void {
    if (this.tokens?.drop(id)) for (const each of this.subscriptions.all()) if (each.tokenId === id) this.drop(each.id);
    const subscription = this.subscriptions.remove(id);
    if (subscription) this.hub.topics.release(subscription.topic, this);
  }

  private end(how: 'closed' | 'failed'): void {
    if (!this.ended) this.onEnd();
    this.ended ??= how;
    for (const { id } of this.subscriptions.all()) this.drop(id);
    this.wake();
  }
}
