import { BoundedMap, declareSize } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import { nodeServices, serviceIndex, topicKey, type ReadTables } from '@tribune/state-store';
import { contradictions, type Contradictions, type NewerKnowledge } from './contradictions';
import { hasNews, isOfKind, type Permission } from './news';
import { knowledgeAbout } from './other-places';
import { limitedKey, listingKeys, type Question } from './question';
import { changeIn, changesBy } from './row-changes';
import { narrowing } from './scope';
import { includes, shownBy, type Member, type Shown } from './shown';
import type { StoredEntries, StoredEntry } from './stored-entries';
import { decodeTopics, encodeTopic, revisedRows, rowsIn, topicOfKey, type StoredTopic } from './stored-rows';

const DECODED_MAX = declareSize({ name: 'replica.decodedAnswers', default: 256, min: 1 });
const DECODED_BYTES_MAX = 8 << 20;

const CATALOG: Topic = { kind: 'catalog' };
const NOTHING: Shown = { nodes: [], services: [] };

type Rows = StoredTopic & StoredEntry;

/**
 * Keeps stored answers from going back in time. Each has its own age, and several can show the same node or instance. Older rows take
 * over what newer rows show. Any other answer that contradicts a newer one is revised if its question says how, or else withheld.
 */
export class NewerAnswers {
  private readonly judged = new BoundedMap<string, { readonly value: unknown }>({
    sizeMax: DECODED_MAX,
    weightMax: DECODED_BYTES_MAX,
  });
  private version = -1;

  /** @param prefix what the keys of the cluster begin with */
  constructor(
    private readonly entries: StoredEntries,
    private readonly prefix: string,
  ) {}

  /** Returns the newest known rows of a question's stored topics, or undefined if a response has shown others. */
  rowsOf(asked: Question): ReadTables | undefined {
    const { topics, shows, isDns, isOfProxies } = asked;
    const tables = this.merged(topics);
    // All tokens and filters share the rows.
    const question = { ...asked, filter: undefined };
    const key = JSON.stringify([shows, isDns, isOfProxies, asked.subject, keyOf(topics)]);
    return tables && this.remembered(key, 0, () => this.current(tables, question));
  }

  /** Returns the text of a response, or undefined if the agent may have given a newer answer. */
  textOf(key: string, entry: StoredEntry, question: Question, mayRead: Permission): string | undefined {
    const { text, revision = 0, confirmedMs, shown = { ...NOTHING, place: question.place } } = entry;
    return this.remembered(key, text.length, () => {
      if (question.topics.length > 0 && this.hasNewerRows(question, shown, revision)) return undefined;
      const later = shown.place || question.query ? this.entries.confirmedAfter(confirmedMs, this.prefix) : [];
      const names = question.query ? [question.query, limitedKey(question.query)] : [];
      const executions = later.filter((one) => names.includes(one.shown!.query!));
      if (executions.some((one) => originOf(one.shown!) !== originOf(shown))) return undefined;
      const timeAt = (mark: string): number => this.entries.indexAt(this.prefix + mark);
      // The result of a failover has no index of the place that it comes from.
      const older = { shown, revision: shown.place === question.place ? revision : 0 };
      const known = shown.place
        ? { ...knowledgeAbout(shown, later, timeAt), since: confirmedMs }
        : this.knowledgeSince(older.revision, false);
      const newer = narrowed(known, shown, question);
      const outdated = contradictions(older, newer, question);
      const isCovered = question.coveredBy?.(text);
      const counts: Permission = (row) => mayRead(row) && !isCovered?.(row);
      if (isWhole(question) && (!keepsMembers(outdated) || hasNews(older, newer, question, counts))) return undefined;
      // A response that is too large to be read shows no service.
      const isRead = question.isDns || shown.services.length > 0;
      const mayBeEmpty = question.shows === 'selection' && isRead && shown.members?.length === 0;
      return areNone(outdated) && !mayBeEmpty ? text : question.revise?.(text, changesBy(outdated));
    });
  }

  private current(tables: ReadTables, question: Question): ReadTables | undefined {
    const { topics, isDns, shows } = question;
    const revision = Math.min(...topics.map((topic) => this.revisionOf(topic)));
    const rows = rowsIn(tables, topics).filter((row) => isOfKind(question, row));
    const older = { shown: shownBy(rows, { shows }), revision };
    const newer = narrowed(this.knowledgeSince(revision, true), older.shown, question);
    const outdated = contradictions(older, newer, question);
    if (!keepsMembers(outdated) || hasNews(older, newer, question, () => true)) return undefined;
    if (outdated.values.size === 0) return tables;
    return isDns ? revisedRows(tables, topics, (row) => changeIn(outdated.values, row)) : undefined;
  }

  private merged(topics: readonly Topic[]): ReadTables | undefined {
    const own = topics.flatMap((topic) => {
      const entry = this.entries.get(this.prefix + topicKey(topic));
      return entry ? [{ ...entry, topic }] : [];
    });
    if (own.length < topics.length) return undefined;
    const bytes = own.reduce((sum, { text }) => sum + text.length, 0);
    return this.remembered(keyOf(topics), bytes, () => {
      const revision = Math.min(...own.map((entry) => entry.revision ?? 0));
      return decodeTopics(this.withNewerCatalog(own) ?? this.withNewerTopics(own, revision), topics);
    });
  }

  private remembered<T>(key: string, bytes: number, judge: () => T): T {
    if (this.version !== this.entries.version) this.judged.clear();
    this.version = this.entries.version;
    const known = this.judged.use(key) ?? { value: judge() };
    this.judged.set(key, known, bytes);
    return known.value as T;
  }

  /** A newer catalog replaces all rows of a topic. It is large, so it is decoded once for all topics. */
  private withNewerCatalog([older, other]: readonly Rows[]): readonly StoredTopic[] | undefined {
    if (!older?.shown || other || this.revisionOf(CATALOG) <= (older.revision ?? 0)) return undefined;
    const tables = this.merged([CATALOG])!;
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

  private knowledgeSince(since: number, isRows: boolean): NewerKnowledge {
    const answers = this.newerThan(since).map(([key, { shown = NOTHING, revision = 0 }]) => ({
      shown,
      position: revision,
      isMerged: isRows && topicOfKey(key) !== undefined,
    }));
    const listedAt = (member: Member): number => this.listedAt(member, isRows);
    return { since, answers, listedAt };
  }

  /** Newer rows have already removed what they lack from older rows. */
  private listedAt(member: Member, isRows: boolean): number {
    const keys = isRows ? [] : ['catalog', `node/${member[0]}`, `service/${member[2]}`];
    const rows = keys.map((key) => this.entries.get(this.prefix + key));
    return Math.max(
      ...rows.map((entry) => (entry?.shown?.members ? entry.revision! : 0)),
      ...listingKeys(member).map((key) => this.entries.indexAt(this.prefix + key)),
    );
  }

  /** Answers from rows leave no mark, so any change in the rows of a response's services or node counts as given. */
  private hasNewerRows({ topics, merged }: Question, shown: Shown, revision: number): boolean {
    const indexOf = (topic: Topic, connect: boolean): number => {
      const tables = this.merged([topic]) ?? this.merged([CATALOG]);
      if (tables && topic.kind === 'node') return nodeServices(tables, topic.node).index;
      return tables && topic.kind === 'service' ? serviceIndex(tables, topic.service, { connect, checks: true }) : 0;
    };
    const isNewer = (topic: Topic): boolean => this.revisionOf(topic) > revision || this.revisionOf(CATALOG) > revision;
    if (servicesOf(shown).some((topic) => isNewer(topic) && indexOf(topic, false) > revision)) return true;
    return merged !== undefined && topics.some((topic) => isNewer(topic) && indexOf(topic, merged.connect) > revision);
  }

  private revisionOf(topic: Topic): number {
    return this.entries.get(this.prefix + topicKey(topic))?.revision ?? 0;
  }
}

/** An answer about a subject must have all its members, and others are of use without some. */
const isWhole = ({ revise, subject, topics }: Question): boolean =>
  !revise || subject !== undefined || topics.length > 0;

function narrowed(knowledge: NewerKnowledge, own: Shown, question: Question): NewerKnowledge {
  const narrow = narrowing(
    own,
    knowledge.answers.map(({ shown }) => shown),
    question,
  );
  const answers = knowledge.answers.map((one) => ({ ...one, shown: narrow(one.shown) }));
  return { ...knowledge, answers: answers.filter(({ shown }) => shown.members!.length > 0 || shown.query) };
}

/** Over DNS, an empty result does not name its peer. */
const originOf = ({ place }: Shown): string | undefined => place?.replace(/\/.*/s, '/');

const keepsMembers = ({ statuses, members }: Contradictions): boolean => statuses.size + members.size === 0;

const areNone = (outdated: Contradictions): boolean => outdated.values.size === 0 && keepsMembers(outdated);

const keyOf = (topics: readonly Topic[]): string => JSON.stringify(topics.map(topicKey));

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
