import { BoundedMap, declareSize } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import { nodeServices, serviceIndex, topicKey, type ReadTables } from '@tribune/state-store';
import type { Question } from './question';
import { includes, type Shown } from './shown';
import type { StoredEntries, StoredEntry } from './stored-entries';
import { decodeTopics, encodeTopic, shownIn, topicOfKey, type StoredTopic } from './stored-rows';

const DECODED_MAX = declareSize({ name: 'replica.decodedAnswers', default: 256, min: 1 });
const DECODED_BYTES_MAX = 8 << 20;

const CATALOG: Topic = { kind: 'catalog' };

type Rows = StoredTopic & StoredEntry;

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
      const tables = decodeTopics(this.withNewerCatalog(own) ?? this.withNewerTopics(own, revision), topics);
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

  /** A newer catalog replaces all rows of a topic. It is large, so it is decoded once for all topics. */
  private withNewerCatalog([older, other]: readonly Rows[]): readonly StoredTopic[] | undefined {
    if (!older?.shown || other || this.revisionOf(CATALOG) <= (older.revision ?? 0)) return undefined;
    const tables = this.judgeRows([CATALOG]).tables!;
    // The topic of a service also has its gateways, but the catalog does not tell which those are.
    const parts = [older.topic, ...(older.topic.kind === 'service' ? servicesOf(older.shown) : [])];
    const newer = parts.map((topic) => ({ topic, text: encodeTopic(tables, topic) }));
    return newer.every((one): one is StoredTopic => one.text !== undefined) ? [older, ...newer] : undefined;
  }

  /** Adds the newer topics that can change these, and sorts all from the oldest to the newest. */
  private withNewerTopics(own: readonly Rows[], revision: number): readonly StoredTopic[] {
    const newestFirst = this.newerThan(revision).flatMap(([key, entry]) => {
      const topic = topicOfKey(key);
      return topic ? [{ ...entry, topic }] : [];
    });
    const updates = new Set(own.flatMap((older) => updatesOf(older, newestFirst)));
    return [...own, ...updates].sort((a, b) => (a.revision ?? 0) - (b.revision ?? 0));
  }

  /** Lists the newest entry first. */
  private newerThan(revision: number): readonly (readonly [string, StoredEntry])[] {
    return this.entries.after(revision, this.prefix).sort(([, a], [, b]) => b.revision! - a.revision!);
  }

  /** Returns whether the newest answer about one of these nodes shows another address or status. */
  private contradict({ nodes }: Shown, revision: number): boolean {
    const undecided = new Map(nodes);
    for (const [, { shown }] of this.newerThan(revision))
      for (const [key, value] of undecided.size > 0 && shown ? shown.nodes : []) {
        if ((undecided.get(key) ?? value) !== value) return true;
        undecided.delete(key);
      }
    return false;
  }

  /** Answers from rows leave no mark, so any change in the rows of a response's services or node counts as given. */
  private hasNewerRows({ topics, merged }: Question, shown: Shown | undefined, revision: number): boolean {
    const shownServices = shown ? servicesOf(shown) : [];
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

const servicesOf = ({ services }: Shown): readonly Topic[] => services.map((service) => ({ kind: 'service', service }));

const keysOf = ({ shown }: Rows): readonly string[] => shown?.nodes.map(([key]) => key) ?? [];

/** Selects the topics that can change the instances of the older one, and for each of its nodes the newest that shows it. */
function updatesOf(older: Rows, newestFirst: readonly Rows[]): readonly Rows[] {
  const { topic, shown } = older;
  if (topic.kind === 'catalog') return newestFirst;
  if (!shown) return newestFirst.filter((newer) => newer.topic.kind !== 'service');
  const subjects = topic.kind === 'service' ? [topic, ...servicesOf(shown)] : [topic];
  const related = newestFirst.filter(
    (newer) =>
      newer.topic.kind === 'catalog' ||
      includes(shown, newer.topic) ||
      (newer.shown ? subjects.some((one) => includes(newer.shown!, one)) : newer.topic.kind === 'node'),
  );
  // An instance can have moved to one of the related nodes.
  const nodes = new Set([older, ...related.filter((one) => one.topic.kind === 'node')].flatMap(keysOf));
  return [...related, ...newestFirst.filter((newer) => keysOf(newer).filter((key) => nodes.delete(key)).length > 0)];
}
