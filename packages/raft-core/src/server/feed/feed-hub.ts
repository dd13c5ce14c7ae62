import { ACL_KINDS, changesAccess } from '@tribune/acl';
import { LIMIT_KINDS } from '@tribune/config-entry';
import { STAGED_KEY } from '@tribune/model';
import { declareSize, type Clock, type Timer } from '@tribune/platform';
import { KV_VALUE_BYTES_MAX, type FeedStream, type IntentionPolicy, type Topic } from '@tribune/protocol';
import { cutBy, retainedBy, type Delta } from '@tribune/state-store';
import { ClientTokens, type TokenSource } from './client-tokens';
import type { StreamFences } from './deferred-fences';
import type { FeedCharge } from './feed-charge';
import { Batch, History, historyDefaults, type HistoryLimits, type Revision } from './history';
import { FeedSubscriber } from './feed-subscriber';
import type { FeedVisibility } from './feed-visibility';
import { MissedChanges } from './missed-changes';
import { SnapshotQueue } from './snapshot-queue';
import { TokenUsers } from './token-users';
import { ALL, TopicRegistry, type TopicSource } from './topic-registry';

/** What the feed needs from the state machine. */
export interface FeedSource extends TopicSource {
  /** The last applied index. */
  readonly revision: number;
  /** Identifies the cluster and its last restore: revisions can be compared only within it. */
  readonly lineage?: string | undefined;
  sharedIndexes?(): readonly number[];
}

export interface FeedHubOptions {
  readonly history: HistoryLimits;
  /** A subscriber receives an event at least this often, so that it can detect a dead connection. */
  readonly heartbeatMs: number;
  /** `kv_max_value_size` @default 512 KiB */
  readonly valueBytesMax?: number | undefined;
  readonly intentionPolicy?: IntentionPolicy | undefined;
  /** Returns false from a restart until the server has caught up with a leader. @default true */
  readonly isCurrent?: () => boolean;
  /** Returns false if its disk has not kept the whole state with which the server stopped. @default true */
  readonly isWhole?: () => boolean;
  /** Returns whether the server has a leader now, and keeps up with it. @default true */
  readonly followsLeader?: () => boolean;
}

export const feedHubDefaults: FeedHubOptions = { history: historyDefaults, heartbeatMs: 5_000 };

/** Subscribers woken per turn of the event loop. */
const WAKE_SLICE = declareSize({ name: 'raft-core.wakeSlice', default: 128, min: 1 });

/** Distributes deltas to subscribers: one bounded history, and a position in it per subscription. */
export class FeedHub {
  readonly topics: TopicRegistry<FeedSubscriber>;
  readonly history: History;
  readonly snapshots: SnapshotQueue;
  private readonly subscribers = new Set<FeedSubscriber>();
  private readonly awaiting = new Set<FeedSubscriber>();
  /** These can lose a permission, or a topic of their clients. */
  private readonly restricted = new Set<FeedSubscriber>();
  private readonly tokenUsers = new TokenUsers<FeedSubscriber>();
  private pending: Revision[] = [];
  private pendingWeight = 0;
  private committed: number;
  private readonly missed: MissedChanges;
  private heartbeat: Timer | undefined;
  private shared: { readonly revision: number; readonly indexes: readonly number[] | undefined } | undefined;

  constructor(
    private readonly source: FeedSource,
    private readonly clock: Clock,
    private readonly options: FeedHubOptions = feedHubDefaults,
  ) {
    this.topics = new TopicRegistry(source);
    this.snapshots = new SnapshotQueue(clock);
    this.committed = source.revision;
    this.history = new History(this.committed, options.history);
    this.missed = new MissedChanges(this.history, source);
    this.sendHeartbeats();
  }

  /** Everything up to here can be sent. */
  get revision(): number {
    return this.committed;
  }

  get lineage(): string | undefined {
    return this.source.lineage;
  }

  /** The tables can be ahead of the revision, and an index above it would let a blocking query miss a change. */
  sharedIndexesAt(revision: number): readonly number[] | undefined {
    if (this.shared?.revision !== revision)
      this.shared = { revision, indexes: this.source.sharedIndexes?.().map((index) => Math.min(index, revision)) };
    return this.shared.indexes;
  }

  get loweredValueLimit(): number | undefined {
    const { valueBytesMax = KV_VALUE_BYTES_MAX } = this.options;
    return valueBytesMax < KV_VALUE_BYTES_MAX ? valueBytesMax : undefined;
  }

  get intentionPolicy(): IntentionPolicy | undefined {
    return this.options.intentionPolicy;
  }

  get isCurrent(): boolean {
    return this.options.isCurrent?.() ?? true;
  }

  get isWhole(): boolean {
    return this.options.isWhole?.() ?? true;
  }

  get followsLeader(): boolean {
    return this.options.followsLeader?.() ?? true;
  }

  get subscriberCount(): number {
    return this.subscribers.size;
  }

  /** Must be called directly after a command was applied. Nothing is sent before {@link commit}. */
  record(revision: number, deltas: readonly Delta[], commandBytes: number): void {
    if (deltas.length === 0) return;
    this.pending.push({ revision, deltas, selected: this.topics.select(revision, deltas) });
    this.pendingWeight += commandBytes;
    for (const delta of deltas) this.pendingWeight += retainedBy(delta);
  }

  /** Ends a run of applied entries: everything up to `revision` is sent as one batch. */
  commit(revision: number): void {
    if (revision <= this.committed) return;
    const { pending } = this;
    // The keys of a very large tree have no deltas, so the subscribers that it concerns need a snapshot.
    if (pending.some(({ deltas }) => deltas.some(cutBy))) this.history.reset(revision);
    else if (pending.length > 0) this.history.push(new Batch(this.committed, revision, pending, this.pendingWeight));
    this.pending = [];
    this.pendingWeight = 0;
    this.committed = revision;
    this.wake(this.concerned(pending));
  }

  /** The state was replaced by a snapshot: every subscriber gets a snapshot too. */
  reset(revision: number): void {
    this.pending = [];
    this.pendingWeight = 0;
    this.committed = revision;
    this.history.reset(revision);
    this.missed.reset(revision);
    this.topics.reset(revision);
    for (const subscriber of this.subscribers) subscriber.restart();
    this.wake(this.subscribers);
  }

  /** The rows for a new subscription, and their revision. */
  cut(topic: Topic): { readonly revision: number; readonly chunks: Iterable<Uint8Array> } {
    this.commit(this.source.revision);
    return { revision: this.committed, chunks: this.topics.snapshot(topic) };
  }

  /** Whether the topic certainly has the same rows as at `position`. */
  isUnchanged(topic: Topic, position: number): boolean {
    this.commit(this.source.revision);
    return !this.missed.mayConcern(topic, position, this.committed);
  }

  /** This subscriber needs progress events even for batches without changes for it. */
  await(subscriber: FeedSubscriber): void {
    this.awaiting.add(subscriber);
  }

  open(
    signal: AbortSignal,
    visibility?: FeedVisibility,
    tokens?: TokenSource,
    fences?: StreamFences,
    charge?: FeedCharge,
  ): FeedStream {
    const onAbort = (): void => subscriber.close();
    const onEnd = (): void => {
      signal.removeEventListener('abort', onAbort);
      this.subscribers.delete(subscriber);
      this.awaiting.delete(subscriber);
      this.restricted.delete(subscriber);
      unwatch?.();
      followed?.dropAll();
    };
    const watch = (secret: string): (() => void) => this.tokenUsers.add(secret, subscriber);
    const followed = tokens && new ClientTokens(tokens, watch);
    const subscriber: FeedSubscriber = new FeedSubscriber(this, onEnd, visibility, followed, fences, charge);
    const unwatch = visibility && watch(visibility.secret);
    this.subscribers.add(subscriber);
    if (visibility ?? followed) this.restricted.add(subscriber);
    this.history.hasSubscribers = true;
    if (signal.aborted) subscriber.close();
    else signal.addEventListener('abort', onAbort);
    return subscriber;
  }

  /** Ends all subscriptions. */
  close(): void {
    this.heartbeat?.cancel();
    for (const subscriber of [...this.subscribers]) subscriber.fail();
  }

  private sendHeartbeats(): void {
    this.heartbeat = this.clock.setTimer(this.options.heartbeatMs, () => {
      // After a delay, as the last subscriber may reconnect.
      this.history.hasSubscribers = this.subscribers.size > 0;
      this.topics.forgetSnapshots();
      for (const subscriber of this.subscribers) subscriber.expectHeartbeat();
      this.wake(this.subscribers);
      this.sendHeartbeats();
    });
  }

  private concerned(batch: readonly Revision[]): Set<FeedSubscriber> {
    const concerned = new Set(this.topics.subscribersOf(ALL));
    for (const { selected } of batch) {
      for (const key of selected?.keys() ?? []) {
        for (const subscriber of this.topics.subscribersOf(key)) {
          subscriber.expectChange(key);
          concerned.add(subscriber);
        }
      }
    }
    for (const subscriber of this.awaiting) {
      if (!subscriber.hasReachedAwaited()) continue;
      this.awaiting.delete(subscriber);
      concerned.add(subscriber);
    }
    if (this.restricted.size > 0) this.addReviewers(batch, concerned);
    return concerned;
  }

  /** Adds the subscribers that may have lost a permission or a topic. Tokens change with every login, the other entries rarely. */
  private addReviewers(batch: readonly Revision[], concerned: Set<FeedSubscriber>): void {
    let concernsAll = false;
    for (const { deltas } of batch)
      for (const delta of deltas) {
        if (delta.table === 'entries' && delta.row.kind === ACL_KINDS.token)
          for (const subscriber of this.tokenUsers.of(delta.row.name)) concerned.add(subscriber);
        else concernsAll ||= mayEndSubscriptions(delta);
      }
    if (!concernsAll) return;
    for (const subscriber of this.restricted) {
      subscriber.expectReview();
      concerned.add(subscriber);
    }
  }

  /** The results of the writes are sent in this turn of the event loop, so they do not wait for the subscribers. */
  private wake(concerned: ReadonlySet<FeedSubscriber>): void {
    if (concerned.size > 0) this.wakeInSlices([...concerned], 0);
  }

  private wakeInSlices(concerned: readonly FeedSubscriber[], from: number): void {
    setImmediate(() => {
      for (const subscriber of concerned.slice(from, from + WAKE_SLICE.value)) subscriber.wake();
      if (WAKE_SLICE.isExceededBy(concerned.length - from)) this.wakeInSlices(concerned, from + WAKE_SLICE.value);
    });
  }
}

const mayEndSubscriptions = (delta: Delta): boolean =>
  changesAccess(delta) ||
  (delta.table === 'entries' && (delta.row.kind === STAGED_KEY || LIMIT_KINDS.includes(delta.row.kind)));
