/** These functions find the rows of newer answers that an older one lacks, and would have now. */
import type { Compared, NewerKnowledge } from './contradictions';
import type { Question } from './question';
import { keyOfMember, keyOfNode, passingIn, type Member, type Shown } from './shown';
import { fieldsIn, isCheck, namesIn, type ShownRow, type Value } from './values';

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
  const members = membersInScope(older.shown, newer, question);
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
  const known = new Set(older.shown.nodes.map(([key]) => key));
  return (
    values.some((value) => (value[3] ?? 0) > older.revision && !known.has(value[0]) && isWanted(value)) ||
    recovered(older.shown, newer, question).some((key) => ownRows.has(key) && isWanted(ownRows.get(key)!))
  );
}

/** Returns the keys of the instances and nodes whose rows the answer is made of. */
function membersInScope(shown: Shown, newer: readonly Shown[], question: Question): ReadonlySet<string> {
  const subjects = question.subject ? [question.subject] : question.topics;
  const nodes = new Set(subjects.flatMap((topic) => (topic.kind === 'node' ? topic.node.toLowerCase() : [])));
  const services = servicesInScope(shown, newer, question);
  const isAll = subjects.some(({ kind }) => kind === 'catalog');
  const isInScope = ([node, , service]: Member): boolean => isAll || nodes.has(node) || services.has(service);
  const members = [shown, ...newer].flatMap((one) => one.members?.filter(isInScope) ?? []);
  return new Set([...members.map(keyOfMember), ...(question.shows === 'checks' ? [] : members.map(keyOfNode))]);
}

function servicesInScope(shown: Shown, newer: readonly Shown[], question: Question): ReadonlySet<string> {
  const subjects = question.subject ? [question.subject] : question.topics;
  const named = subjects.flatMap((topic) => (topic.kind === 'service' ? topic.service.toLowerCase() : []));
  const own = shown.services.map((service) => service.toLowerCase());
  if (!question.isOfProxies) return new Set(subjects.length > 0 ? named : own);
  const proxies = newer.flatMap((one) => one.proxies ?? []).filter(([, destination]) => named.includes(destination));
  return new Set([...own, ...proxies.map(([service]) => service)]);
}

/** Returns whether the answer to a question is made of rows of this kind. */
export function isOfKind({ shows }: Question, { service, checkId }: ShownRow): boolean {
  if (checkId) return shows === undefined || shows === 'checks';
  return shows === undefined || shows === 'addresses' || shows === (service ? 'names' : 'nodes');
}

/**
 * Lists the passing instances that an answer of healthy ones lacks. The end of a maintenance removes a check, and changes no row. Where
 * a filter can be the reason, the index of the service decides, if the newer answer has it.
 */
function recovered(shown: Shown, newer: readonly Shown[], { filter }: Question): readonly string[] {
  if (!filter?.isOfHealth) return [];
  const own = new Set(shown.members?.map(keyOfMember));
  const passing = newer.flatMap((one) => (!filter.isOpaque || one.lacksIndex ? passingIn(one) : []));
  return passing.flatMap((member) => (member[1] === '' || own.has(keyOfMember(member)) ? [] : keyOfMember(member)));
}
