/** These functions find the rows of newer answers that an older one lacks, and would have now. */
import type { Compared, NewerKnowledge } from './contradictions';
import type { Question } from './question';
import { membersInScope } from './scope';
import { keyOfMember, keyOfNode, passingIn, type Shown } from './shown';
import { fieldsIn, isCheck, isTranslated, namesIn, type ShownRow, type Value } from './values';

/** Returns whether the reader of an answer may read a row. */
export type Permission = (row: ShownRow) => boolean;

/** Returns whether the agent has shown a row that has changed since an answer, which lacks it and may have it now. */
export function hasNews(
  older: Compared,
  { answers }: NewerKnowledge,
  question: Question,
  mayRead: Permission,
): boolean {
  const newer = answers.flatMap(({ shown, isMerged }) => (isMerged ? [] : shown));
  const inScope = membersInScope(older.shown, newer, question);
  const members = new Set([
    ...inScope.map(keyOfMember),
    ...(question.shows === 'checks' ? [] : inScope.map(keyOfNode)),
  ]);
  const values = newer.flatMap(({ nodes }) => nodes.filter(([, , member = '']) => members.has(member)));
  // The newest comes last, and stays.
  const ownRows = new Map(values.flatMap((value) => (isCheck(value) ? [] : [[value[2], value] as const])).reverse());
  const isWanted = (value: Value): boolean => {
    const [names, own] = [namesIn(value), ownRows.get(value[2])];
    const row = { ...names, status: isCheck(value) ? value[1] : undefined, tags: own && fieldsIn(own).tags };
    // DNS shows no check, and one that does not pass is a contradiction.
    if (question.isDns && row.checkId) return false;
    return isOfKind(question, row) && mayRead(row) && question.filter?.admits(row) !== false;
  };
  const ownMembers = new Set(older.shown.members?.map(keyOfMember));
  const known = new Set(older.shown.nodes.map(([key]) => key));
  return (
    values.some((value) => (value[3] ?? 0) > older.revision && !known.has(value[0]) && isWanted(value)) ||
    newer.some((one) => recovered(ownMembers, one, question).some((value) => members.has(value[2]!) && isWanted(value)))
  );
}

/** Returns whether the answer to a question is made of rows of this kind. */
export function isOfKind({ shows }: Question, { service, checkId }: ShownRow): boolean {
  if (checkId) return shows === undefined || shows === 'checks';
  return shows === undefined || shows === 'addresses' || shows === (service ? 'names' : 'nodes');
}

/** Lists the passing instances that an answer of healthy ones lacks. The end of a maintenance removes a check, and changes no row. */
function recovered(own: ReadonlySet<string>, newer: Shown, { filter }: Question): readonly Value[] {
  const selects = filter?.selects;
  if (!selects) return [];
  const missing = passingIn(newer).filter((member) => member[1] !== '' && !own.has(keyOfMember(member)));
  const values = Map.groupBy(missing.length > 0 ? newer.nodes : [], ([, , member]) => member);
  return missing.flatMap((member) => {
    const rows = [keyOfNode(member), keyOfMember(member)].flatMap((key) => values.get(key) ?? []);
    const [node, instance] = rows.filter((value) => !isCheck(value));
    const checks = rows.filter(isCheck).map((value) => ({ ...namesIn(value), status: value[1] }));
    const rowOf = (value: Value): ShownRow => ({
      ...namesIn(value),
      ...fieldsIn(value),
      mayBeTranslated: isTranslated(value),
    });
    return node && instance && selects(rowOf(node), rowOf(instance), checks) ? [instance] : [];
  });
}
