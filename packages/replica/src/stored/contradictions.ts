import { topicKey } from '@tribune/state-store';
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

/** Returns the keys of the values and members that are outdated in the answer to a question. */
export function contradictions(
  { shown, revision }: Compared,
  { answers, listedAt }: NewerKnowledge,
  question: Question,
): ReadonlySet<string> {
  const outdated = new Set<string>();
  const undecided = new Map(shown.nodes);
  const own = new Map(shown.members?.map((member) => [keyOfMember(member), member]));
  const seenAt = new Map<string, number>();
  for (const newer of answers) {
    for (const [key, value] of newer.shown.nodes) {
      if ((undecided.get(key) ?? value) !== value && concerns(question, value)) outdated.add(key);
      undecided.delete(key);
    }
    for (const member of newer.shown.members ?? []) {
      const key = keyOfMember(member);
      const known = own.get(key);
      if (known && !seenAt.has(key)) seenAt.set(key, newer.revision);
      const [, , , createIndex, failingIndex] = member;
      const isNews = known
        ? failingIndex > Math.max(revision, known[4]) && question.shows !== 'nodes' && question.shows !== 'addresses'
        : createIndex > revision && belongsTo(question, member);
      if (isNews && !newer.isMerged) outdated.add(key);
    }
  }
  for (const [key, member] of own) if (listedAt(member) > (seenAt.get(key) ?? revision)) outdated.add(key);
  return outdated;
}

/** Returns whether one of these keys is among those of an answer, or of a part of it. */
export const hasAny = ({ nodes, members = [] }: Shown, keys: ReadonlySet<string>): boolean =>
  nodes.some(([key]) => keys.has(key)) || members.some((member) => keys.has(keyOfMember(member)));

/** A selection has only instances that were healthy enough, and they still are unless a check has turned critical. */
const concerns = ({ shows }: Question, value: string): boolean =>
  shows !== 'selection' || (value !== 'passing' && value !== 'warning');

/** Returns whether the answer to a question lists this node or instance, unless a filter hides it. */
function belongsTo({ topics, shows }: Question, [node, id, service]: Member): boolean {
  if (shows === 'nodes') return id === '' && topics.some((topic) => topic.kind === 'catalog');
  return topics.some((topic) => [`node/${node}`, `service/${service}`].includes(topicKey(topic)));
}
