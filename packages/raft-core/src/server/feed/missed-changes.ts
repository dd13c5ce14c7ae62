import type { Topic } from '@tribune/protocol';
import { isRowOf, topicKey, type Delta } from '@tribune/state-store';
import type { History } from './history';
import { EVERY_SERVICE } from './topic-candidates';
import { ALL, type TopicSource } from './topic-registry';

/** With more deltas, snapshots are cheaper than the search. */
const DELTAS_MAX = 4_096;

/** The changes that a subscriber has missed while it changed servers. The topics that they do not concern need no snapshot. */
export class MissedChanges {
  /** Undefined: they are not known. */
  private readonly deltas: readonly Delta[] | undefined;
  private readonly topics: ReadonlySet<string>;

  constructor(
    readonly after: number,
    readonly last: number,
    history: History,
    source: TopicSource,
  ) {
    this.deltas = deltasAfter(after, history);
    // The current tables are enough: a row that has left a topic since then names the topic in a delta of its own.
    this.topics = new Set(source.candidates(this.deltas ?? []));
  }

  mayConcern(topic: Topic): boolean {
    if (!this.deltas) return true;
    if (topic.kind === 'kvPrefix') return this.deltas.some((delta) => isRowOf(topic, delta));
    return this.topics.has(topicKey(topic)) || (topic.kind === 'service' && this.topics.has(EVERY_SERVICE));
  }
}

function deltasAfter(position: number, history: History): readonly Delta[] | undefined {
  if (!history.reaches(position)) return undefined;
  const deltas: Delta[] = [];
  for (let batch = history.next(position); batch; batch = history.next(batch.last)) {
    const more = batch.deltas(ALL, position);
    if (deltas.length + more.length > DELTAS_MAX) return undefined;
    deltas.push(...more);
  }
  return deltas;
}
