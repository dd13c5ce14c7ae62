import { declareSize } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import { isRowOf, topicKey, type Delta } from '@tribune/state-store';
import { truncated } from '@tribune/tenancy';
import { SharedChunks } from './shared-chunks';
import { EVERY_SERVICE } from './topic-candidates';

/** Selects the deltas of a topic. Called at most once per command, while the tables have exactly that revision. */
export interface TopicSelector {
  select(deltas: readonly Delta[]): readonly Delta[];
}

/** What the registry needs from the state machine. */
export interface TopicSource {
  selector(topic: Topic): TopicSelector;
  /** The current rows of a topic, in encoded chunks that can be read later. */
  snapshot(topic: Topic): Iterable<Uint8Array>;
  /** Keys of all topics that the deltas may concern, except KV prefixes. {@link EVERY_SERVICE} can be among them. */
  candidates(deltas: readonly Delta[]): Iterable<string>;
}

/** The key of the topic that includes everything. */
export const ALL = 'all';

interface TrackedTopic<Subscriber> {
  readonly topic: Topic;
  selector: TopicSelector | undefined;
  /** The number of subscriptions per subscriber. */
  readonly users: Map<Subscriber, number>;
  /** Revisions with changes of this topic, ascending: all of them after `forgotten`. */
  changes: number[];
  forgotten: number;
  /** The rows that the last new subscriber got, as long as they are current. */
  snapshot?: SharedChunks | undefined;
}

/** Revisions stored per topic. For subscribers that are further behind, every batch is checked. */
const CHANGES_MAX = declareSize({ name: 'raft-core.topicChanges', default: 1_024, min: 2 });
/** With fewer subscribers, the next one is unlikely to come soon. */
const SHARING_USERS_MIN = 8;

/**
 * The topics that have subscribers. A command is evaluated only for the topics that it may concern, and once per topic
 * for all subscribers. This happens when it is applied, since a topic may need rows beside the delta (the nodes of a
 * service).
 */
export class TopicRegistry<Subscriber> {
  private readonly tracked = new Map<string, TrackedTopic<Subscriber>>();
  private readonly prefixes = new Map<string, TrackedTopic<Subscriber>>();
  /** The number of KV prefixes of each length. */
  private readonly prefixLengths = new Map<number, number>();

  constructor(private readonly source: TopicSource) {}

  use(topic: Topic, subscriber: Subscriber): void {
    const key = topicKey(topic);
    const tracked = this.tracked.get(key) ?? this.track(key, topic);
    tracked.users.set(subscriber, (tracked.users.get(subscriber) ?? 0) + 1);
  }

  release(topic: Topic, subscriber: Subscriber): void {
    const key = topicKey(topic);
    const tracked = this.tracked.get(key);
    if (!tracked) return;
    const count = tracked.users.get(subscriber) ?? 0;
    if (count > 1) tracked.users.set(subscriber, count - 1);
    else tracked.users.delete(subscriber);
    if (tracked.users.size > 0) return;
    this.tracked.delete(key);
    if (this.prefixes.delete(key)) this.countPrefix(topic, -1);
  }

  /** Deltas by topic; `all` is not included. */
  select(revision: number, deltas: readonly Delta[]): ReadonlyMap<string, readonly Delta[]> | undefined {
    if (this.tracked.size === (this.tracked.has(ALL) ? 1 : 0)) return undefined;
    const selected = new Map<string, readonly Delta[]>();
    for (const [key, tracked, offered] of this.candidates(deltas)) {
      const chosen = tracked.selector!.select(offered);
      if (chosen.length === 0) continue;
      remember(tracked, revision);
      tracked.snapshot = undefined;
      selected.set(key, chosen);
    }
    return selected;
  }

  /** No revision between `position` and this one has changes of the topic; undefined when no later one has. */
  nextChange(key: string, position: number): number | undefined {
    const { changes, forgotten } = this.tracked.get(key)!;
    if (position < forgotten) return position + 1;
    // Almost always there is none, or only the newest.
    let at = changes.length;
    while (at > 0 && changes[at - 1]! > position) at--;
    return changes[at];
  }

  /** Thousands of agents can subscribe to one service at the same time, so its rows are encoded once for all of them. */
  snapshot(topic: Topic): Iterable<Uint8Array> {
    const tracked = topic.kind === 'service' ? this.tracked.get(topicKey(topic)) : undefined;
    if (!tracked || tracked.users.size < SHARING_USERS_MIN) return this.source.snapshot(topic);
    return (tracked.snapshot ??= new SharedChunks(this.source.snapshot(topic)));
  }

  /** Frees their memory. */
  forgetSnapshots(): void {
    for (const tracked of this.tracked.values()) tracked.snapshot = undefined;
  }

  subscribersOf(key: string): Iterable<Subscriber> {
    return this.tracked.get(key)?.users.keys() ?? [];
  }

  /** The state was replaced: the rows that selectors remember are outdated. */
  reset(revision: number): void {
    for (const tracked of this.tracked.values()) {
      tracked.selector = this.selectorOf(tracked.topic);
      tracked.changes = [];
      tracked.forgotten = revision;
    }
    this.forgetSnapshots();
  }

  private selectorOf(topic: Topic): TopicSelector | undefined {
    return topicKey(topic) === ALL ? undefined : this.source.selector(topic);
  }

  private track(key: string, topic: Topic): TrackedTopic<Subscriber> {
    const selector = this.selectorOf(topic);
    const tracked: TrackedTopic<Subscriber> = { topic, selector, users: new Map(), changes: [], forgotten: 0 };
    this.tracked.set(key, tracked);
    if (topic.kind === 'kvPrefix') this.prefixes.set(key, tracked);
    this.countPrefix(topic, 1);
    return tracked;
  }

  private countPrefix(topic: Topic, step: 1 | -1): void {
    if (topic.kind !== 'kvPrefix') return;
    const { length } = topic.prefix;
    const count = (this.prefixLengths.get(length) ?? 0) + step;
    if (count > 0) this.prefixLengths.set(length, count);
    else this.prefixLengths.delete(length);
  }

  /**
   * Sorts the changes of keys and tombstones by the prefixes that they concern. Each key that client agents read is a prefix, so there
   * can be many thousands. Only the tombstone of a tree visits all.
   */
  private byPrefix(deltas: readonly Delta[]): ReadonlyMap<string, readonly Delta[]> {
    const found = new Map<string, Delta[]>();
    const add = (key: string, delta: Delta): void => void (found.get(key)?.push(delta) ?? found.set(key, [delta]));
    for (const delta of deltas) {
      if (delta.table === 'tombstones' && delta.row.tree) {
        for (const [key, { topic }] of this.prefixes)
          if (topic.kind === 'kvPrefix' && isRowOf(topic, delta)) add(key, delta);
      } else if (delta.table === 'kv' || delta.table === 'tombstones') {
        for (const length of this.prefixLengths.keys()) {
          if (length > delta.row.key.length) continue;
          const key = topicKey({ kind: 'kvPrefix', prefix: truncated(delta.row.key, length) });
          if (this.prefixes.has(key)) add(key, delta);
        }
      }
    }
    return found;
  }

  private serviceKeys(): readonly string[] {
    return [...this.tracked].filter(([, { topic }]) => topic.kind === 'service').map(([key]) => key);
  }

  /** Lists the topics that the deltas may concern, each with the deltas that its selector must see. */
  private *candidates(deltas: readonly Delta[]): Generator<[string, TrackedTopic<Subscriber>, readonly Delta[]]> {
    const keys = [...this.source.candidates(deltas)];
    for (const key of keys.includes(EVERY_SERVICE) ? new Set([...keys, ...this.serviceKeys()]) : keys) {
      const tracked = this.tracked.get(key);
      if (tracked) yield [key, tracked, deltas];
    }
    let indexes: readonly Delta[] | undefined;
    for (const [key, own] of this.byPrefix(deltas))
      yield [key, this.prefixes.get(key)!, own.concat((indexes ??= deltas.filter(({ table }) => table === 'indexes')))];
  }
}

/** Half of them are removed at once, so that this is rare. */
function remember(tracked: { readonly changes: number[]; forgotten: number }, revision: number): void {
  tracked.changes.push(revision);
  if (CHANGES_MAX.isExceededBy(tracked.changes.length))
    tracked.forgotten = tracked.changes.splice(0, CHANGES_MAX.value / 2).at(-1)!;
}
