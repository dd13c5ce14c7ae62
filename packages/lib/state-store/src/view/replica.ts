import { assert } from '@tribune/platform';
import type { DeltaStep, FeedEvent, Topic } from '@tribune/protocol';
import { decodeDeltas } from '../encoding/delta-codec';
import { putRow } from '../snapshot/restore';
import { Tables } from '../tables/tables';
import { Coverage, erase, store } from './coverage';
import type { Delta } from './delta';
import { LiveView } from './live-view';
import { topicKey } from './topics';

type SnapshotEvent = Extract<FeedEvent, { readonly kind: 'snapshot' }>;

/** One topic of a replica. */
interface Subscription {
  readonly topic: Topic;
  /** `waiting` for a snapshot, `filling` with its chunks, `filled` and not yet visible, or `live`. */
  stage: 'waiting' | 'filling' | 'filled' | 'live';
  /** Its rows are in the tables, at least at the view's revision: also while a new stream sends them again. */
  isShown: boolean;
  /** It rises whenever its visible rows change (partial replicas). */
  version: number;
  /** Changes since the last progress event; the rows of a snapshot come first. */
  pending: Delta[];
  /** The revisions of those changes (full replicas). */
  steps: DeltaStep[];
  /** The snapshot of a full replica, collected beside the current tables. */
  staging: Tables;
  /** Ids of the rows of this subscription (partial replicas). */
  held: Set<string>;
}

/**
 * Tables that are kept current by a Feed stream from a server: all of them, or some topics. The events since the last
 * `progress` become visible together with the next one, so readers see complete revisions and never an older state.
 *
 * After a reconnect the server may be behind. So nothing is shown before every visible topic is complete again, and
 * nothing below the visible revision. (If the server repeatedly sends an older snapshot, the state was replaced: then
 * the view goes back, too.)
 */
export class Replica {
  readonly view: LiveView;
  private tables = new Tables();
  private readonly coverage: Coverage;
  private readonly subscriptions = new Map<number, Subscription>();
  /** The subscriptions that have received something since the last progress event. */
  private readonly received = new Set<Subscription>();
  /** The visible subscriptions that wait for their rows from a new stream. */
  private readonly incomplete = new Set<Subscription>();
  /** The number of visible subscriptions of each topic (partial replicas). */
  private readonly shownCounts = new Map<string, number>();
  /** The server sent a snapshot of a revision below the view's. */
  private goesBack = false;

  /** @param scope `full` has the one topic `all`; `partial` any number of others */
  constructor(private readonly scope: 'full' | 'partial') {
    this.view = new LiveView(this.tables);
    this.coverage = new Coverage(this.tables);
  }

  get revision(): number {
    return this.view.revision;
  }

  subscribe(id: number, topic: Topic): void {
    assert(
      (topic.kind === 'all') === (this.scope === 'full'),
      'a full replica has the topic all, a partial one has others',
    );
    assert(!this.subscriptions.has(id), 'a subscription id is used only once');
    this.subscriptions.set(id, {
      topic,
      stage: 'waiting',
      isShown: false,
      version: 0,
      pending: [],
      steps: [],
      staging: this.tables,
      held: new Set(),
    });
  }

  /** Removes a topic and the rows that no other topic needs. Later events for it are ignored. */
  unsubscribe(id: number): void {
    const subscription = this.subscriptions.get(id);
    if (!subscription || !this.subscriptions.delete(id)) return;
    if (subscription.isShown) this.countShown(subscription, -1);
    this.received.delete(subscription);
    this.incomplete.delete(subscription);
    const changes: Delta[] = [];
    this.coverage.release(subscription.held, changes);
    this.view.advance(this.revision, changes);
  }

  /** The topic's rows are in the tables at `revision`. */
  isReady(id: number): boolean {
    return this.subscriptions.get(id)?.isShown === true;
  }

  /** Returns a number that rises with each change of a subscription's visible rows, or 0 if it has none. */
  versionOf(id: number): number {
    return this.subscriptions.get(id)?.version ?? 0;
  }

  /** Counts the visible rows of a subscription, or the distinct ones of all subscriptions (partial replicas). */
  rowCount(id?: number): number {
    return id === undefined ? this.coverage.size : (this.subscriptions.get(id)?.held.size ?? 0);
  }

  /** Lists the subscriptions whose rows are in the tables. */
  *shownTopics(): Generator<{ readonly id: number; readonly topic: Topic; readonly version: number }> {
    for (const [id, { topic, isShown, version }] of this.subscriptions) if (isShown) yield { id, topic, version };
  }

  /** Returns whether some subscription has brought the rows of this topic. */
  shows(topic: Topic): boolean {
    return this.shownCounts.has(topicKey(topic));
  }

  /** No visible topic waits for its rows from a new stream. */
  get isComplete(): boolean {
    return this.incomplete.size === 0;
  }

  /**
   * The position for the next stream: the visible revision. Topics get a snapshot that is not older; 0 means any
   * snapshot.
   */
  resumeFrom(id: number): number {
    return this.scope === 'partial' || this.isReady(id) ? this.revision : 0;
  }

  /**
   * The stream was interrupted: changes that are not visible yet are dropped and will be sent again. Other topics than `all`
   * wait for a snapshot, or for the news that they are resumed.
   */
  abandonPending(): void {
    this.goesBack = false;
    for (const id of this.subscriptions.keys()) this.interrupt(id);
  }

  /** Does the same for one subscription, which is requested again. Its rows stay visible. */
  interrupt(id: number): void {
    const subscription = this.subscriptions.get(id)!;
    subscription.pending = [];
    subscription.steps = [];
    if (this.scope === 'partial' || subscription.stage !== 'live') subscription.stage = 'waiting';
    this.track(subscription);
  }

  receive(event: FeedEvent): void {
    if (event.kind === 'progress') return this.show(event);
    const subscription = this.subscriptions.get(event.id);
    if (!subscription) return;
    if (event.kind === 'snapshot') this.fill(subscription, event);
    else if (event.kind === 'deltas') this.take(subscription, event);
    else if (event.kind === 'resumed' && subscription.isShown) subscription.stage = 'live';
    this.received.add(subscription);
    this.track(subscription);
  }

  private track(subscription: Subscription): void {
    const { isShown, stage } = subscription;
    if (isShown && (stage === 'waiting' || stage === 'filling')) this.incomplete.add(subscription);
    else this.incomplete.delete(subscription);
  }

  private fill(subscription: Subscription, event: SnapshotEvent): void {
    if (event.first) {
      if (event.revision < this.revision) this.goesBack = true;
      subscription.stage = 'filling';
      subscription.pending = [];
      if (this.scope === 'full') subscription.staging = new Tables();
    }
    if (subscription.stage !== 'filling') return;
    const rows = decodeDeltas(event.rows);
    if (this.scope === 'full') for (const row of rows) putRow(subscription.staging, row);
    else subscription.pending.push(...rows);
    if (event.last) subscription.stage = 'filled';
  }

  /** Deltas before the last chunk of a snapshot are included in it. */
  private take(subscription: Subscription, { rows, steps = [] }: FeedEvent & { kind: 'deltas' }): void {
    if (subscription.stage !== 'filled' && subscription.stage !== 'live') return;
    subscription.pending.push(...decodeDeltas(rows));
    subscription.steps.push(...steps);
  }

  private show({ revision, sharedIndexes }: FeedEvent & { kind: 'progress' }): void {
    if (revision < this.revision && !this.goesBack) return;
    if (this.scope === 'full') return this.showFull(revision);
    if (!this.isComplete) return;
    const changes: Delta[] = [];
    if (revision < this.revision) this.coverage.forgetIndexes(changes);
    for (const subscription of this.received) this.showPartial(subscription, changes);
    if (sharedIndexes) this.coverage.raiseShared(sharedIndexes);
    this.received.clear();
    this.goesBack = false;
    this.view.advance(revision, changes);
  }

  private showPartial(subscription: Subscription, changes: Delta[]): void {
    const { pending } = subscription;
    if (subscription.stage === 'live') {
      this.coverage.apply(subscription.held, pending, changes);
    } else if (subscription.stage === 'filled') {
      const dropped = subscription.held;
      subscription.held = new Set();
      this.coverage.apply(subscription.held, pending, changes);
      this.coverage.release(dropped, changes);
      subscription.stage = 'live';
      if (!subscription.isShown) this.countShown(subscription, 1);
      subscription.isShown = true;
    } else return;
    subscription.pending = [];
    subscription.version++;
  }

  private countShown({ topic }: Subscription, step: 1 | -1): void {
    const key = topicKey(topic);
    const count = (this.shownCounts.get(key) ?? 0) + step;
    if (count > 0) this.shownCounts.set(key, count);
    else this.shownCounts.delete(key);
  }

  private showFull(revision: number): void {
    for (const subscription of this.subscriptions.values()) {
      const { pending, steps, staging } = subscription;
      if (subscription.stage !== 'filled' && subscription.stage !== 'live') continue;
      subscription.pending = [];
      subscription.steps = [];
      if (subscription.stage === 'live') return this.replay(pending, steps, revision);
      applyAll(staging, pending);
      subscription.stage = 'live';
      subscription.isShown = true;
      this.goesBack = false;
      this.tables = staging;
      this.view.replace(staging, revision);
    }
  }

  /** Shows one revision after the other, as the state machine does, so that streams get every change. */
  private replay(deltas: readonly Delta[], steps: readonly DeltaStep[], last: number): void {
    let at = 0;
    for (const { revision, count } of steps) {
      if (revision === last) break;
      this.view.advance(revision, applyAll(this.tables, deltas.slice(at, at + count)));
      at += count;
    }
    this.view.advance(last, applyAll(this.tables, deltas.slice(at)));
  }
}

function applyAll(tables: Tables, deltas: readonly Delta[]): Delta[] {
  const changes: Delta[] = [];
  for (const delta of deltas) {
    if (delta.op === 'put') store(tables, delta, changes);
    else erase(tables, delta, changes);
  }
  return changes;
}
