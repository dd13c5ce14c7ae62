import { topicKey } from '@tribune/state-store';
import { localName } from '@tribune/tenancy';
import type { Question } from './question';
import { keyOfMember, type Member, type Shown } from './shown';

/** A stored answer, as far as it is compared with others. */
export interface Compared {
  readonly shown: Shown;
  readonly revision: number;
}

/** What the agent has learned since an answer. */
export interface NewerKnowledge {
  /** The newest comes first. One that `isMerged` has already replaced the rows that it concerns. */
  readonly answers: readonly (Compared & { readonly isMerged: boolean })[];
  /** Returns the revision of the newest answer that would have shown this member. */
  readonly listedAt: (member: Member) => number;
}

/** How an answer differs from newer ones. */
export interface Contradictions {
  /** The newest values, by their keys in {@link Shown.nodes}. That of a check that is gone is empty. */
  readonly values: ReadonlyMap<string, string>;
  /** The keys of the members that are gone, have a new critical check, are new, or that a selection may now have. */
  readonly members: ReadonlySet<string>;
}

/** Compares the answer to a question with what the agent has learned since. */
export const contradictions = (older: Compared, newer: NewerKnowledge, question: Question): Contradictions => ({
  values: changedValues(older.shown, newer),
  members: changedMembers(older, newer, question),
});

function changedValues(shown: Shown, { answers }: NewerKnowledge): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  const undecided = new Map(shown.nodes.map(([key, value]) => [key, value]));
  const checks = Map.groupBy(shown.nodes, ([, , member]) => member);
  const decide = (key: string, value: string): void => {
    if ((undecided.get(key) ?? value) !== value) values.set(key, value);
    undecided.delete(key);
  };
  for (const { shown: newer, isMerged } of answers) {
    for (const [key, value] of newer.nodes) decide(key, value);
    for (const member of newer.hasChecks && !isMerged ? newer.members! : []) {
      const [, , , createIndex] = member;
      if (createIndex > 0) for (const [key] of checks.get(keyOfMember(member)) ?? []) decide(key, '');
    }
  }
  return values;
}

function changedMembers(
  { shown, revision }: Compared,
  { answers, listedAt }: NewerKnowledge,
  question: Question,
): ReadonlySet<string> {
  const members = new Set<string>();
  const own = new Map(shown.members?.map((member) => [keyOfMember(member), member]));
  const selected = new Set(
    question.shows === 'selection' ? shown.services.map((one) => localName(one).toLowerCase()) : [],
  );
  // An instance is gone for good if another service has its ID.
  const seenAt = new Map<string, number>();
  for (const newer of answers)
    for (const member of newer.shown.members ?? []) {
      const key = keyOfMember(member);
      const known = own.get(key);
      const [, , service, createIndex, failingIndex] = member;
      if (known && !seenAt.has(key)) seenAt.set(key, known[2] === service ? newer.revision : -Infinity);
      const isNews = known
        ? failingIndex > Math.max(revision, known[4]) && question.shows !== 'nodes' && question.shows !== 'addresses'
        : (createIndex > revision && belongsTo(question, member)) ||
          (failingIndex === 0 && selected.has(localName(service)));
      if (isNews && !newer.isMerged) members.add(key);
    }
  const executedAt = (question.query && answers.find((one) => one.shown.query === question.query)?.revision) || 0;
  for (const [key, member] of own)
    if (Math.max(listedAt(member), executedAt) > (seenAt.get(key) ?? revision)) members.add(key);
  return members;
}

/** Returns whether the answer to a question lists this node or instance, unless a filter hides it. */
function belongsTo({ topics, shows }: Question, [node, id, service]: Member): boolean {
  if (shows === 'nodes') return id === '' && topics.some((topic) => topic.kind === 'catalog');
  return topics.some((topic) => [`node/${node}`, `service/${service}`].includes(topicKey(topic)));
}
