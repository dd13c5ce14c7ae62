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
  /** The position of that answer in the order of all: its revision, or for another place a time. */
  readonly since: number;
  /** The newest comes first. One that `isMerged` has already replaced the rows that it concerns. */
  readonly answers: readonly { readonly shown: Shown; readonly position: number; readonly isMerged: boolean }[];
  /** Returns the position of the newest answer that would have shown this member. */
  readonly listedAt: (member: Member) => number;
}

/** How an answer differs from newer ones. */
export interface Contradictions {
  /**
   * The newest values, by their keys in {@link Shown.nodes}. That of a check that is gone is empty. For a selection, the key of a member
   * has the worst status of its new checks.
   */
  readonly values: ReadonlyMap<string, string>;
  /** The keys of the members that are gone, have a new critical check, are new, or that a selection may now have. */
  readonly members: ReadonlySet<string>;
}

/** Compares the answer to a question with what the agent has learned since. */
export const contradictions = (older: Compared, newer: NewerKnowledge, question: Question): Contradictions => ({
  values: new Map([
    ...changedValues(older.shown, newer),
    ...(question.shows === 'selection' ? newChecks(older.shown, newer) : []),
  ]),
  members: changedMembers(older, newer, question),
});

/**
 * Returns whether a newer answer shows a change of a response's service. That can be one that no comparison finds, such as the recovery
 * of an instance that `?passing` has left out. An answer about several services does not tell which of them has changed.
 */
export function hasServiceChanged({ revision }: Compared, { answers }: NewerKnowledge, { subject }: Question): boolean {
  if (subject?.kind !== 'service') return false;
  const isOfService = ({ members = [] }: Shown): boolean => {
    const services = new Set(members.flatMap(([, , service]) => service || []));
    return services.size === 1 && services.has(subject.service.toLowerCase());
  };
  return answers.some(({ shown }) => (shown.changedAt ?? 0) > revision && isOfService(shown));
}

function changedValues(shown: Shown, { answers }: NewerKnowledge): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  const undecided = new Map(shown.nodes.map(([key, value]) => [key, value]));
  const whole = new Set(shown.members?.filter(hasOwnRow).map(keyOfMember));
  // The loss of a passing check changes only a list of checks.
  const checks = Map.groupBy(
    shown.nodes,
    ([, status, member]) => (status !== 'passing' || !whole.has(member!)) && member,
  );
  const decide = (key: string, value: string): void => {
    if ((undecided.get(key) ?? value) !== value) values.set(key, value);
    undecided.delete(key);
  };
  for (const { shown: newer, isMerged } of answers) {
    for (const [key, value] of newer.nodes) decide(key, value);
    for (const member of newer.hasChecks && !isMerged ? newer.members!.filter(hasOwnRow) : [])
      for (const [key] of checks.get(keyOfMember(member)) ?? []) decide(key, '');
  }
  return values;
}

const hasOwnRow = ([, , , createIndex]: Member): boolean => createIndex > 0;

function newChecks(shown: Shown, { answers }: NewerKnowledge): ReadonlyMap<string, string> {
  const [known, own] = [new Set(shown.nodes.map(([key]) => key)), new Set(shown.members?.map(keyOfMember))];
  const worst = new Map<string, string>();
  for (const newer of answers)
    for (const [key, status, member = ''] of newer.shown.nodes) {
      if (!own.has(member) || known.has(key)) continue;
      known.add(key);
      if (status !== 'passing' && worst.get(member) !== 'critical') worst.set(member, status);
    }
  return worst;
}

function changedMembers(
  { shown, revision }: Compared,
  { since, answers, listedAt }: NewerKnowledge,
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
      if (known && !seenAt.has(key)) seenAt.set(key, known[2] === service ? newer.position : -Infinity);
      const isNews = known
        ? failingIndex > Math.max(revision, known[4]) && question.shows === undefined
        : (createIndex > revision && belongsTo(question, member)) ||
          (failingIndex === 0 && selected.has(localName(service)) && (newer.shown.changedAt ?? 0) > revision);
      if (isNews && !newer.isMerged) members.add(key);
    }
  const executedAt = (question.query && answers.find((one) => one.shown.query === question.query)?.position) || 0;
  for (const [key, member] of own)
    if (Math.max(listedAt(member), executedAt) > (seenAt.get(key) ?? since)) members.add(key);
  return members;
}

/** Returns whether the answer to a question lists this node or instance, unless a filter hides it. */
function belongsTo({ topics, subject, shows }: Question, [node, id, service]: Member): boolean {
  if (shows === 'nodes') return id === '' && topics.some((topic) => topic.kind === 'catalog');
  return (subject ? [subject] : topics).some((topic) =>
    [`node/${node}`, `service/${service}`].includes(topicKey(topic)),
  );
}
