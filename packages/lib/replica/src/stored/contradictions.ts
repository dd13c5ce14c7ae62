import type { Question } from './question';
import { keyOfMember, wholeIn, type Member, type Shown } from './shown';
import { hasOwnWanAddress, isCheck, isPeer, isTranslated, type Value } from './values';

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
  /** The newest values of the rows that have changed, by their keys. The text of a check that is gone is empty. */
  readonly values: ReadonlyMap<string, Value>;
  /** The worst status of the new checks that do not pass, by the keys of their members. */
  readonly statuses: ReadonlyMap<string, string>;
  /** The keys of the members that are gone. */
  readonly members: ReadonlySet<string>;
}

/** Compares the answer to a question with what the agent has learned since. */
export function contradictions(older: Compared, newer: NewerKnowledge, question: Question): Contradictions {
  const changes = changedValues(older, newer, question);
  const mayTranslate = older.shown.place !== undefined && !isPeer(older.shown.place) && !question.isDns;
  // Nothing tells which address such a row would have in this answer.
  const lost = changes.filter(
    ([own, newest]) =>
      !isCheck(own) &&
      (isTranslated(own) ||
        isTranslated(newest) ||
        (mayTranslate && hasOwnWanAddress(newest) && !hasOwnWanAddress(own))),
  );
  return {
    values: new Map(changes.map(([, newest]) => [newest[0], newest])),
    statuses: newChecks(older.shown, newer),
    members: new Set([...changedMembers(older, newer, question), ...lost.map(([, [, , member = '']]) => member)]),
  };
}

function hasChanged(own: Value, newest: Value, revision: number, isDns = false): boolean {
  const [[, ownText, , ownIndex, ownDetails], [, text, , index = 0, details]] = [own, newest];
  const isComparable = !isTranslated(own) && !isTranslated(newest);
  if (details !== undefined && ownDetails !== undefined && details !== ownDetails) return true;
  if (isComparable && text !== ownText) return true;
  // DNS shows no other field.
  return !(isDns && isComparable) && index > (ownIndex || revision);
}

/** Pairs each row that has changed with its newest value. */
function changedValues(
  { shown, revision }: Compared,
  { answers }: NewerKnowledge,
  { isDns }: Question,
): readonly (readonly [own: Value, newest: Value])[] {
  const values: (readonly [Value, Value])[] = [];
  const undecided = new Map(shown.nodes.map((value) => [value[0], value]));
  const checks = Map.groupBy(shown.nodes.filter(isCheck), ([, , member]) => member);
  const decide = (newest: Value): void => {
    const own = undecided.get(newest[0]);
    undecided.delete(newest[0]);
    if (own && hasChanged(own, newest, revision, isDns)) values.push([own, newest]);
  };
  for (const { shown: newer, isMerged } of answers) {
    newer.nodes.forEach(decide);
    for (const member of isMerged ? [] : wholeIn(newer).map(keyOfMember))
      for (const [key] of checks.get(member) ?? []) decide([key, '', member]);
  }
  return values;
}

function newChecks(shown: Shown, { answers }: NewerKnowledge): ReadonlyMap<string, string> {
  const known = new Set(shown.nodes.map(([key]) => key));
  const undecided = new Set(wholeIn(shown).map(keyOfMember));
  const worst = new Map<string, string>();
  for (const newer of answers) {
    for (const value of newer.shown.nodes) {
      const [key, status, member = ''] = value;
      if (!undecided.has(member) || known.has(key) || !isCheck(value) || newer.isMerged) continue;
      known.add(key);
      if (status !== 'passing' && worst.get(member) !== 'critical') worst.set(member, status);
    }
    for (const member of wholeIn(newer.shown)) undecided.delete(keyOfMember(member));
  }
  return worst;
}

function changedMembers(
  { shown }: Compared,
  { since, answers, listedAt }: NewerKnowledge,
  question: Question,
): ReadonlySet<string> {
  const members = new Set<string>();
  const own = new Map(shown.members?.map((member) => [keyOfMember(member), member]));
  // An instance is gone for good if another service has its ID.
  const seenAt = new Map<string, number>();
  for (const newer of answers)
    for (const member of newer.shown.members ?? []) {
      const key = keyOfMember(member);
      const known = own.get(key);
      const [, , service] = member;
      if (known && !seenAt.has(key)) seenAt.set(key, known[2] === service ? newer.position : -Infinity);
    }
  const executedAt = (question.query && answers.find((one) => one.shown.query === question.query)?.position) || 0;
  for (const [key, member] of own)
    if (Math.max(listedAt(member), executedAt) > (seenAt.get(key) ?? since)) members.add(key);
  return members;
}
