import { BoundedMap, declareSize } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import { nodeServices, serviceIndex, topicKey, type ReadTables } from '@tribune/state-store';
import type { Question } from './question';
import { includes, type Shown } from './shown';
import type { StoredEntries, StoredEntry } from './stored-entries';
import { decodeTopics, shownIn, topicOfKey, type StoredTopic } from './stored-rows';

const DECODED_MAX = declareSize({ name: 'replica.decodedAnswers', default: 256, min: 1 });
const DECODED_BYTES_MAX = 8 << 20;

const CATALOG: Topic = { kind: 'catalog' };

/**
 * Keeps stored answers from going back in time. Each has its own age, and several can show the same node or instance. Older rows take
 * over what newer rows show. Any other answer that contradicts a newer one is withheld.
 */
export class NewerAnswers {
  /** An entry without tables is a response. */
  private readonly judged = new BoundedMap<string, { readonly isCurrent: boolean; readonly tables?: ReadTables }>({
    sizeMax: DECODED_MAX,
    weightMax: DECODED_BYTES_MAX,
  });
  private version = -1;

  /** @param prefix what the keys of the cluster begin with */
  constructor(
    private readonly entries: StoredEntries,
    private readonly prefix: string,
  ) {}

  /** Returns the newest known rows of stored topics, or undefined if a response has shown newer ones. */
  rowsOf(topics: readonly Topic[]): ReadTables | undefined {
    const { isCurrent, tables } = this.judgeRows(topics);
    return isCurrent ? tables : undefined;
  }

  /** Returns whether the agent may have given a newer answer than this response. */
  outdate(key: string, { revision = 0, shown }: StoredEntry, question: Question): boolean {
    const judge = () => ({
      isCurrent: !this.hasNewerRows(question, shown, revision) && !(shown && this.contradict(shown, revision)),
    });
    return !this.remembered(key, 0, judge).isCurrent;
  }

  private judgeRows(topics: readonly Topic[]): { readonly isCurrent: boolean; readonly tables?: ReadTables } {
    const own = topics.flatMap((topic) => {
      const entry = this.entries.get(this.prefix + topicKey(topic));
      return entry ? [{ ...entry, topic }] : [];
    });
    if (own.length < topics.length) return { isCurrent: false };
    const bytes = own.reduce((sum, { text }) => sum + text.length, 0);
    return this.remembered(JSON.stringify(topics.map(topicKey)), bytes, () => {
      const revision = Math.min(...own.map((entry) => entry.revision ?? 0));
      const overlapping = this.newerTopics(revision).filter((newer) => own.some((older) => mayOverlap(older, newer)));
      const tables = decodeTopics(
        [...own, ...overlapping].sort((a, b) => (a.revision ?? 0) - (b.revision ?? 0)),
        topics,
      );
      return { tables, isCurrent: !this.contradict(shownIn(tables, topics), revision) };
    });
  }

  private remembered<T extends { readonly isCurrent: boolean }>(key: string, bytes: number, judge: () => T): T {
    if (this.version !== this.entries.version) this.judged.clear();
    this.version = this.entries.version;
    const known = this.judged.use(key) as T | undefined;
    if (known) return known;
    const judged = judge();
    this.judged.set(key, judged, bytes);
    return judged;
  }

  private newerTopics(revision: number): readonly (StoredTopic & StoredEntry)[] {
    return this.entries.after(revision, this.prefix).flatMap(([key, entry]) => {
      const topic = topicOfKey(key);
      return topic ? [{ ...entry, topic }] : [];
    });
  }

  /** Returns whether the newest answer about one of these nodes shows another address or status. */
  private contradict({ nodes }: Shown, revision: number): boolean {
    const undecided = new Map(nodes);
    const newestFirst = this.entries.after(revision, this.prefix).sort(([, a], [, b]) => b.revision! - a.revision!);
    for (const [key, value] of newestFirst.flatMap(([, { shown }]) => shown?.nodes ?? [])) {
      if ((undecided.get(key) ?? value) !== value) return true;
      undecided.delete(key);
    }
    return false;
  }

  /** Answers from rows leave no mark, so any change in the rows of a response's services or node counts as given. */
  private hasNewerRows({ topics, merged }: Question, shown: Shown | undefined, revision: number): boolean {
    const shownServices = (shown?.services ?? []).map((service): Topic => ({ kind: 'service', service }));
    const indexOf = (topic: Topic, connect: boolean): number => {
      const tables = this.judgeRows([topic]).tables ?? this.judgeRows([CATALOG]).tables;
      if (tables && topic.kind === 'node') return nodeServices(tables, topic.node).index;
      return tables && topic.kind === 'service' ? serviceIndex(tables, topic.service, { connect, checks: true }) : 0;
    };
    const isNewer = (topic: Topic): boolean => this.revisionOf(topic) > revision || this.revisionOf(CATALOG) > revision;
    if (shownServices.some((topic) => isNewer(topic) && indexOf(topic, false) > revision)) return true;
    return merged !== undefined && topics.some((topic) => isNewer(topic) && indexOf(topic, merged.connect) > revision);
  }

  private revisionOf(topic: Topic): number {
    return this.entries.get(this.prefix + topicKey(topic))?.revision ?? 0;
  }
}

/** An instance can have moved to any node, so only two services are known to have nothing in common. */
function mayOverlap(older: StoredTopic & StoredEntry, newer: StoredTopic & StoredEntry): boolean {
  if (newer.topic.kind !== 'service' || older.topic.kind === 'catalog') return true;
  const nodes = new Set(older.shown?.nodes.map(([key]) => key));
  return (
    (older.shown !== undefined && includes(older.shown, newer.topic)) ||
    newer.shown?.nodes.some(([key]) => nodes.has(key)) === true
  );
}
