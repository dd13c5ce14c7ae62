import { declareSize } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import { isRowOf, topicKey } from '@tribune/state-store';
import type { History, Revision } from './history';
import { EVERY_SERVICE } from './topic-candidates';
import type { TopicSource } from './topic-registry';

/** If one question needs more deltas, a snapshot is cheaper than the search. */
const DELTAS_MAX = declareSize({ name: 'raft-core.missedDeltas', default: 4_096, min: 8 });
/** With more topics, the index starts anew. */
const TOPICS_MAX = declareSize({ name: 'raft-core.missedTopics', default: 65_536, min: 8 });

/**
 * The changes that subscribers have missed while they changed servers. The topics that they do not concern need no snapshot.
 * After a failover thousands of subscribers ask about the same changes, so each change is indexed once.
 */
export class MissedChanges {
  /** The last revision that may concern each topic, among those after `after` up to `last`. */
  private readonly changedAt = new Map<string, number>();
  private after = 0;
  private last = 0;

  constructor(
    private readonly history: History,
    private readonly source: TopicSource,
  ) {}

  /** `revision` is that of the tables, and the last one in the history. */
  mayConcern(topic: Topic, position: number, revision: number): boolean {
    if (topic.kind === 'kvPrefix') {
      const missed = this.between(position, revision);
      return !missed || missed.some(({ deltas }) => deltas.some((delta) => isRowOf(topic, delta)));
    }
    if (!this.cover(position, revision)) return true;
    const hasChanged = (key: string): boolean => (this.changedAt.get(key) ?? 0) > position;
    return hasChanged(topicKey(topic)) || (topic.kind === 'service' && hasChanged(EVERY_SERVICE));
  }

  /** Empties the index. It has to be called when the whole state was replaced. */
  reset(revision: number): void {
    this.changedAt.clear();
    this.after = this.last = revision;
  }

  /** Extends the index at both ends. False if it cannot reach back to `position`. */
  private cover(position: number, revision: number): boolean {
    if (TOPICS_MAX.isExceededBy(this.changedAt.size) || !this.index(this.last, revision)) this.reset(revision);
    this.last = revision;
    if (!this.index(position, this.after)) return false;
    this.after = Math.min(this.after, position);
    return true;
  }

  private index(after: number, last: number): boolean {
    const missed = this.between(after, last);
    // The current tables are enough: a row that has left a topic since then names the topic in a delta of its own.
    for (const { revision, deltas } of missed ?? [])
      for (const key of this.source.candidates(deltas))
        this.changedAt.set(key, Math.max(revision, this.changedAt.get(key) ?? 0));
    return missed !== undefined;
  }

  /** Undefined if they are no longer in the history, or too many. */
  private between(after: number, last: number): readonly Revision[] | undefined {
    if (after >= last) return [];
    if (!this.history.reaches(after)) return undefined;
    const found: Revision[] = [];
    let deltas = 0;
    for (let batch = this.history.next(after); batch && batch.after < last; batch = this.history.next(batch.last))
      for (const each of batch.revisions) {
        if (each.revision <= after || each.revision > last) continue;
        if (DELTAS_MAX.isExceededBy((deltas += each.deltas.length))) return undefined;
        found.push(each);
      }
    return found;
  }
}
