import { declareSize, type Timer } from '@tribune/platform';
import type { FeedEvent, FeedRequest, Topic } from '@tribune/protocol';
import { Replica, type DeferredFence, type WatchKey } from '@tribune/state-store';
import { BaseView } from './base-view';
import { FeedFences } from './feed-fences';
import type { ReplicaCollaborators, ReplicaOptions } from './feed-view';
import { AgeRule } from './age-rule';
import { StoredAnswers } from './stored/stored-answers';
import { TokenTopics } from './tokens/token-topics';
import { TopicLeases, type Lease } from './topic-leases';

/** Exceeded while all topics are in use: each belongs to a request, and requests are limited. */
const TOPICS_MAX = 8_192;
const IDLE_MS = declareSize({ name: 'replica.idleViewTopicMs', default: 60_000, min: 2_000, changesResults: true });

/** A replica of the topics that are read. */
export class PartialView extends BaseView {
  readonly isPartial = true;
  readonly permits: TokenTopics | undefined;
  readonly stored: StoredAnswers | undefined;
  private stream: 'new' | 'used' | 'ignored' = 'new';
  private readonly leases: TopicLeases;
  private readonly fences: FeedFences;
  private readonly idleMs: number;
  private awaited = 0;
  private sweep: Timer | undefined;

  constructor(options: ReplicaOptions, collaborators: ReplicaCollaborators) {
    super(new Replica('partial'), options, collaborators);
    const { idleMs = IDLE_MS.value, topicsMax = TOPICS_MAX } = options;
    this.idleMs = idleMs;
    this.leases = new TopicLeases({ topicsMax, idleMs }, collaborators.clock, {
      taken: (lease) => this.take(lease),
      dropped: (lease) => this.drop(lease),
    });
    this.fences = new FeedFences((request) => this.reader.send(request), collaborators.clock);
    const rule = new AgeRule(options.stored?.ageMsMax, options.tokens?.offlineMs);
    this.permits =
      options.tokens &&
      new TokenTopics(options.tokens, {
        replica: this.replica,
        clock: collaborators.clock,
        send: (request) => this.reader.send(request),
        subscription: (id, topic) => this.subscription({ id, topic }),
        disconnectedMs: () => this.disconnectedMs,
        rule,
        isRebuilt: () => this.stored?.former !== undefined,
        isStored: (topic) => this.stored?.hasRows(topic) === true,
        dropping: (id, topic) => this.stored?.recorder.dropping(id, topic),
        revoked: (secret) => this.stored?.recorder.forget(secret),
      });
    this.stored =
      options.stored &&
      this.permits &&
      new StoredAnswers(options.stored, {
        ...collaborators,
        view: this,
        replica: this.replica,
        permits: this.permits,
        rule,
        linkState: this.linkState,
        ways: collaborators.link?.ways,
        // A higher revision would replace the one that an ignored stream waits for.
        hurry: () => this.reader.send({ kind: 'await', revision: 0 }),
        reconnect: () => this.reader.reconnect(),
      });
  }

  override require(topics: readonly Topic[]): Promise<void> | undefined {
    return this.filled(topics.map((topic) => this.leases.use(topic).id));
  }

  override withTopics<T>(topics: readonly Topic[], read: () => T | Promise<T>): T | Promise<T> {
    const release = this.leases.hold(topics);
    try {
      const ready = this.require(topics);
      const result = ready ? ready.then(read) : read();
      if (result instanceof Promise) return result.finally(release);
      release();
      return result;
    } catch (error) {
      release();
      throw error;
    }
  }

  /**
   * Servers do not send progress for every batch to a partial view: it is requested when a reader waits for it. The progress for a
   * fence comes in the same packet as the fence, so the request waits until that packet has been read.
   */
  override atLeast(revision: number): Promise<void> | undefined {
    const reached = super.atLeast(revision);
    if (reached && revision > this.awaited) {
      this.awaited = revision;
      setImmediate(() => {
        if (revision === this.awaited && revision > this.revision) this.reader.send({ kind: 'await', revision });
      });
    }
    return reached;
  }

  deferFence(): DeferredFence | undefined {
    return this.isUnconfirmed ? undefined : this.fences.defer();
  }

  override park(keys: readonly WatchKey[], wake: () => void): () => void {
    const unpin = this.leases.holdKeys(keys);
    const cancel = super.park(keys, () => {
      unpin();
      wake();
    });
    return () => {
      unpin();
      cancel();
    };
  }

  override async start(): Promise<void> {
    if (!this.sweep) this.stored?.recorder.start();
    // The first server is compared with the cluster that the file is from.
    if (this.stored) await this.stored.recorder.loaded;
    await super.start();
    this.sweep ??= this.scheduleSweep();
  }

  override async stop(): Promise<void> {
    this.sweep?.cancel();
    this.fences.lost();
    await super.stop();
    await this.stored?.stop();
  }

  protected override requests(): readonly FeedRequest[] {
    const subscriptions = this.leases.all().map((lease) => this.subscription(lease));
    return [...subscriptions, { kind: 'await', revision: this.awaited }];
  }

  protected override isFilled(): boolean {
    return true;
  }

  protected override receive(event: FeedEvent): void {
    if (this.ignores(event)) return;
    if (event.kind === 'progress') this.meet(event);
    const before = this.revision;
    this.permits?.receive(event);
    super.receive(event);
    if (this.revision < before) this.awaited = 0;
    if (event.kind === 'refused') this.stored?.recorder.refused(event.id);
    if (event.kind !== 'progress') return;
    this.permits?.shown();
    this.stored?.progressed();
    this.countTopics();
    this.fences.progress(event, this.revision);
  }

  protected override lose(): void {
    super.lose();
    this.permits?.lost();
    this.stored?.lost();
    this.stream = 'new';
    this.fences.lost();
  }

  /**
   * A server without a state, such as the first replacement of lost ones, would refuse every token and empty every topic. The outage
   * goes on for the agent, which opens another stream when that server has a state.
   */
  private ignores(event: FeedEvent): boolean {
    const revision = 'revision' in event ? event.revision : undefined;
    if (this.stream === 'new' && revision === 0 && this.stored?.hasHadState) {
      this.stream = 'ignored';
      this.reader.send({ kind: 'await', revision: 1 });
    } else if (this.stream === 'ignored' && revision) this.reader.reopen();
    return this.stream === 'ignored';
  }

  private meet({ history, sharedIndexes }: FeedEvent & { kind: 'progress' }): void {
    // A server that sends shared indexes is new enough to name its cluster, as soon as that has an ID.
    if (history !== undefined || (this.stream === 'new' && sharedIndexes)) this.stored?.meet(history ?? '');
    if (history !== undefined) this.collaborators.met?.(history);
    this.stream = 'used';
  }

  private take(lease: Lease): void {
    this.replica.subscribe(lease.id, lease.topic);
    this.reader.send(this.subscription(lease));
    this.countTopics();
  }

  private drop({ id }: Lease): void {
    this.replica.unsubscribe(id);
    this.reader.send({ kind: 'unsubscribe', id });
    this.countTopics();
  }

  private countTopics(): void {
    this.metrics.topics.set(this.leases.size + (this.permits?.size ?? 0));
    this.metrics.bytes.set(this.permits?.bytes ?? 0);
  }

  private scheduleSweep(): Timer {
    return this.collaborators.clock.setTimer(this.idleMs / 4, () => {
      this.leases.dropIdle();
      this.permits?.dropIdle(this.idleMs / 4);
      this.countTopics();
      this.sweep = this.scheduleSweep();
    });
  }
}
