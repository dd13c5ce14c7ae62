import type { Timer } from '@tribune/platform';
import type { FeedEvent, FeedRequest, Topic } from '@tribune/protocol';
import { Replica, type DeferredFence, type WatchKey } from '@tribune/state-store';
import { BaseView } from './base-view';
import { FeedFences } from './feed-fences';
import type { ReplicaCollaborators, ReplicaOptions, StoredAnswersOptions } from './feed-view';
import { Outage } from './stored/outage';
import { AnswerRecorder } from './stored/recorder';
import { StoredAnswers } from './stored/stored-answers';
import { StoredEntries } from './stored/stored-entries';
import { TokenTopics, type TokenOptions } from './tokens/token-topics';
import { TopicLeases, type Lease } from './topic-leases';

/** Exceeded while all topics are in use: each belongs to a request, and requests are limited. */
const TOPICS_MAX = 8_192;

/** A replica of the topics that are read. */
export class PartialView extends BaseView {
  readonly isPartial = true;
  readonly permits: TokenTopics | undefined;
  readonly stored: StoredAnswers | undefined;
  private recorder: AnswerRecorder | undefined;
  private readonly leases: TopicLeases;
  private readonly fences: FeedFences;
  private readonly idleMs: number;
  private awaited = 0;
  private sweep: Timer | undefined;

  constructor(options: ReplicaOptions, collaborators: ReplicaCollaborators) {
    super(new Replica('partial'), options, collaborators);
    const { idleMs = 60_000, topicsMax = TOPICS_MAX } = options;
    this.idleMs = idleMs;
    this.leases = new TopicLeases({ topicsMax, idleMs }, collaborators.clock, {
      taken: (lease) => this.take(lease),
      dropped: (lease) => this.drop(lease),
    });
    this.fences = new FeedFences((request) => this.reader.send(request), collaborators.clock);
    this.permits =
      options.tokens &&
      new TokenTopics(options.tokens, {
        replica: this.replica,
        clock: collaborators.clock,
        send: (request) => this.reader.send(request),
        subscription: (id, topic) => this.subscription({ id, topic }),
        disconnectedMs: () => this.disconnectedMs,
        revoked: (secret) => this.recorder?.forget(secret),
      });
    this.stored = options.stored && this.storedAnswers(options.stored, options.tokens);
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

  isCrowdedFor(token: string, topic: Topic): boolean {
    return this.permits ? this.permits.isCrowdedFor(token, topic) : this.leases.isCrowdedFor(topic);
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
    if (!this.sweep) this.recorder?.start();
    await super.start();
    this.sweep ??= this.scheduleSweep();
  }

  override async stop(): Promise<void> {
    this.sweep?.cancel();
    this.fences.lost();
    await super.stop();
    await this.recorder?.stop();
  }

  protected override requests(): readonly FeedRequest[] {
    const subscriptions = this.leases.all().map((lease) => this.subscription(lease));
    return [...subscriptions, { kind: 'await', revision: this.awaited }];
  }

  protected override isFilled(): boolean {
    return true;
  }

  protected override receive(event: FeedEvent): void {
    const before = this.revision;
    this.permits?.receive(event);
    super.receive(event);
    if (this.revision < before) this.awaited = 0;
    if (event.kind === 'refused') this.recorder?.refused(event.id);
    if (event.kind !== 'progress') return;
    this.permits?.shown();
    this.recorder?.progressed();
    this.stored?.outage.end();
    this.countTopics();
    this.fences.progress(event, this.revision);
  }

  protected override lose(): void {
    super.lose();
    this.permits?.lost();
    this.recorder?.lost();
    this.fences.lost();
  }

  private storedAnswers(options: StoredAnswersOptions, tokens: TokenOptions | undefined): StoredAnswers {
    const { replica, permits } = this;
    const { clock, logger } = this.collaborators;
    const { servers, ageMsMax, allowsUnknown } = options;
    const entries = new StoredEntries(options, { clock, logger });
    const use = (topic: Topic): void => void this.leases.use(topic);
    const recorder = (this.recorder = new AnswerRecorder(entries, options, { replica, permits, use, clock, logger }));
    const outage = new Outage(this, servers, clock, () => this.reader.send({ kind: 'await', revision: this.awaited }));
    const downPolicy = tokens && { offlineMs: tokens.offlineMs, allowsUnknown };
    return new StoredAnswers({ entries, recorder, outage, clock, ageMsMax, downPolicy });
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
