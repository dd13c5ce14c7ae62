import type { Metrics, Readiness, Timer } from '@tribune/platform';
import { LinkState, type FeedEvent, type FeedRequest, type Topic } from '@tribune/protocol';
import type { ChangeListener, ReadTables, Replica, TableName, View, WatchKey } from '@tribune/state-store';
import { FeedReader } from './feed-reader';
import type { FeedView, ReplicaCollaborators, ReplicaOptions } from './feed-view';
import { ReplicaError } from './topic-leases';

interface RequireWaiter {
  readonly ids: readonly number[];
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
  readonly timer: Timer;
}

const REQUIRE_TIMEOUT_MS = 10_000;
/** Servers send progress every 5 s, so a healthy feed confirms its view before this time has passed. */
const CONFIRMED_MS = 6_500;
/** The leader can have removed a node that was away for this long. */
const GAP_MS = 10_000;

/** Common parts of full and partial views: a replica and its feed. */
export abstract class BaseView implements FeedView {
  serverValueBytesMax: number | undefined;
  serverIntentionPolicy: View['serverIntentionPolicy'];
  lastProgress: View['lastProgress'];
  hasCaughtUp = true;
  isWhole = true;
  protected readonly reader: FeedReader;
  protected readonly metrics: ReplicaMetrics;
  protected readonly linkState: LinkState;
  /** The history of the visible rows, within which another server can resume them. */
  private shownHistory: string | undefined;
  private streamHistory: string | undefined;
  /** The feed was lost, and no server has confirmed the rows since. They can be those of a cluster that was replaced. */
  private doubt: { readonly ended: Promise<void>; readonly end: () => void } | undefined;
  private readonly gapListeners = new Set<() => void>();
  private hasGap = false;
  private isReady = false;
  private readyWaiters: (() => void)[] = [];
  private readonly requireWaiters = new Set<RequireWaiter>();
  private readonly requireTimeoutMs: number;

  constructor(
    protected readonly replica: Replica,
    { requireTimeoutMs = REQUIRE_TIMEOUT_MS }: ReplicaOptions,
    protected readonly collaborators: ReplicaCollaborators,
  ) {
    this.requireTimeoutMs = requireTimeoutMs;
    this.linkState = collaborators.link?.state ?? new LinkState(collaborators.clock.monotonicMs());
    this.metrics = replicaMetrics(collaborators.metrics);
    this.reader = new FeedReader(collaborators, {
      opened: () => {
        this.metrics.connections.inc();
        return this.requests();
      },
      received: (event) => this.receive(event),
      lost: () => this.lose(),
    });
  }

  get tables(): ReadTables {
    return this.replica.view.tables;
  }

  get revision(): number {
    return this.replica.revision;
  }

  get disconnectedMs(): number {
    return this.linkState.hasFeed ? 0 : this.linkState.disconnectedAt(this.collaborators.clock.monotonicMs());
  }

  get isUnconfirmed(): boolean {
    const { lastProgress: last } = this;
    return !last || this.collaborators.clock.monotonicMs() - last.atMs + last.lastContactMs > CONFIRMED_MS;
  }

  abstract require(topics: readonly Topic[]): Promise<void> | undefined;

  abstract withTopics<T>(topics: readonly Topic[], read: () => T | Promise<T>): T | Promise<T>;

  atLeast(revision: number): Promise<void> | undefined {
    if (!this.doubt) return this.replica.view.atLeast(revision);
    // Any request makes the feed reopen sooner.
    if (!this.linkState.hasFeed) this.reader.send({ kind: 'await', revision: 0 });
    return this.doubt.ended.then(() => this.atLeast(revision));
  }

  park(keys: readonly WatchKey[], wake: () => void): () => void {
    return this.replica.view.park(keys, wake);
  }

  follow(listener: ChangeListener, tables?: readonly TableName[]): () => void {
    return this.replica.view.follow(listener, tables);
  }

  followGaps(listener: () => void): () => void {
    this.gapListeners.add(listener);
    return () => void this.gapListeners.delete(listener);
  }

  async start(): Promise<void> {
    this.reader.start();
  }

  retry(): void {
    this.reader.retry();
  }

  async stop(): Promise<void> {
    await this.reader.stop();
    const error = new ReplicaError({ code: 'REPLICA_STOPPED' }, 'the view is stopped');
    for (const waiter of this.requireWaiters) this.finish(waiter, error);
  }

  readiness(): Readiness {
    if (!this.isReady) return { ready: false, reason: 'the first snapshot has not arrived yet' };
    return this.linkState.hasFeed
      ? { ready: true }
      : { ready: false, reason: 'no server can be reached; answers may be stale' };
  }

  whenReady(): Promise<void> {
    return this.isReady ? Promise.resolve() : new Promise((resolve) => this.readyWaiters.push(resolve));
  }

  /** The position for a new stream. */
  protected abstract requests(): readonly FeedRequest[];

  protected abstract isFilled(): boolean;

  protected subscription({
    id,
    topic,
  }: {
    readonly id: number;
    readonly topic: Topic;
  }): FeedRequest & { kind: 'subscribe' } {
    const history = this.replica.isReady(id) ? this.shownHistory : undefined;
    return { kind: 'subscribe', id, topic, fromRevision: this.replica.resumeFrom(id), ...(history && { history }) };
  }

  protected receive(event: FeedEvent): void {
    if (event.kind === 'progress') this.judgeAge(event);
    this.replica.receive(event);
    if (event.kind === 'snapshot' && event.first) this.metrics.snapshots.inc();
    if (!this.linkState.hasFeed) this.metrics.connected.set(1);
    this.hasGap ||= this.disconnectedMs > GAP_MS;
    this.linkState.feedReceived();
    if (event.kind !== 'progress') return;
    this.serverValueBytesMax = event.valueBytesMax;
    this.serverIntentionPolicy = event.intentionPolicy ?? this.serverIntentionPolicy;
    this.streamHistory = event.history ?? this.streamHistory;
    if (this.revision === event.revision && this.replica.isComplete) {
      const [atMs, { lastContactMs = Infinity }] = [this.collaborators.clock.monotonicMs(), event];
      this.lastProgress = { atMs, lastContactMs };
      this.showHistory();
      this.doubt?.end();
      this.doubt = undefined;
    }
    this.progress();
  }

  /** Rows that were current stay as good as they were when their server restarts, unless they go back with it. */
  private judgeAge({ revision, isOutdated, isIncomplete }: FeedEvent & { kind: 'progress' }): void {
    const keepsRows = this.isReady && revision >= this.revision;
    this.hasCaughtUp = !isOutdated || (keepsRows && this.hasCaughtUp);
    this.isWhole = !isIncomplete || (keepsRows && this.isWhole);
  }

  private showHistory(): void {
    const hasGap = this.hasGap || (this.shownHistory !== undefined && this.shownHistory !== this.streamHistory);
    this.shownHistory = this.streamHistory;
    this.hasGap = false;
    if (hasGap) for (const listener of this.gapListeners) listener();
  }

  protected lose(): void {
    this.linkState.feedLost(this.collaborators.clock.monotonicMs());
    this.lastProgress = undefined;
    this.doubt ??= newDoubt();
    this.streamHistory = undefined;
    this.metrics.connected.set(0);
    this.replica.abandonPending();
  }

  /** Undefined when the rows of these subscriptions are here; else resolves when they are. */
  protected filled(ids: readonly number[]): Promise<void> | undefined {
    return this.areReady(ids) ? undefined : this.untilReady(ids);
  }

  private areReady(ids: readonly number[]): boolean {
    return ids.every((id) => this.replica.isReady(id));
  }

  private untilReady(ids: readonly number[]): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = this.collaborators.clock.setTimer(this.requireTimeoutMs, () =>
        this.finish(waiter, new ReplicaError({ code: 'REPLICA_UNREACHABLE' }, 'no server answered in time')),
      );
      const waiter: RequireWaiter = { ids, resolve, reject, timer };
      this.requireWaiters.add(waiter);
    });
  }

  private finish(waiter: RequireWaiter, error?: Error): void {
    if (!this.requireWaiters.delete(waiter)) return;
    waiter.timer.cancel();
    if (error) waiter.reject(error);
    else waiter.resolve();
  }

  private progress(): void {
    this.metrics.revision.set(this.revision);
    for (const waiter of this.requireWaiters) if (this.areReady(waiter.ids)) this.finish(waiter);
    if (this.isReady || !this.isFilled()) return;
    this.isReady = true;
    for (const resolve of this.readyWaiters.splice(0)) resolve();
  }
}

function newDoubt(): { readonly ended: Promise<void>; readonly end: () => void } {
  let end!: () => void;
  return { ended: new Promise((resolve) => (end = resolve)), end };
}

export type ReplicaMetrics = ReturnType<typeof replicaMetrics>;

function replicaMetrics(metrics: Metrics) {
  return {
    revision: metrics.gauge('tribune_replica_revision', 'Revision of the view'),
    connected: metrics.gauge('tribune_replica_connected', '1 while the feed is open and has sent events'),
    topics: metrics.gauge('tribune_replica_topics', 'Topics of a partial view'),
    bytes: metrics.gauge(
      'tribune_replica_cache_bytes',
      'Encoded size of the topics that a client agent keeps for its clients',
    ),
    connections: metrics.counter('tribune_replica_connections_total', 'Feeds opened'),
    snapshots: metrics.counter('tribune_replica_snapshots_total', 'Snapshots received'),
  };
}
