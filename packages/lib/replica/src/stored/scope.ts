/** These functions find the nodes and instances that an answer is made of, so that it is compared with nothing else. */
import type { Topic } from '@tribune/protocol';
import type { Question } from './question';
import { keyOfMember, keyOfNode, type Member, type Shown } from './shown';
import type { Value } from './values';

interface Index {
  readonly members: ReadonlyMap<string, Member>;
  /** By the keys of their members. */
  readonly values: ReadonlyMap<string, readonly Value[]>;
  readonly onNode: ReadonlyMap<string, readonly Member[]>;
  readonly ofService: ReadonlyMap<string, readonly Member[]>;
}

/** Each answer of an outage is compared with all newer ones, which can have thousands of rows. */
const indexes = new WeakMap<Shown, Index>();

const newIndex = ({ members = [], nodes }: Shown): Index => ({
  members: new Map(members.map((member) => [keyOfMember(member), member])),
  values: Map.groupBy(nodes, ([, , member = '']) => member),
  onNode: Map.groupBy(members, ([node]) => node),
  ofService: Map.groupBy(members, ([, , service]) => service),
});

function indexOf(shown: Shown): Index {
  if (!indexes.has(shown)) indexes.set(shown, newIndex(shown));
  return indexes.get(shown)!;
}

const subjectsOf = ({ subject, topics }: Question): readonly Topic[] => (subject ? [subject] : topics);

/** Lists the nodes and instances, in any of these answers, that the answer to the question has unless a filter hides them. */
export function membersInScope(own: Shown, newer: readonly Shown[], question: Question): readonly Member[] {
  const subjects = subjectsOf(question);
  const all = [own, ...newer];
  if (subjects.some(({ kind }) => kind === 'catalog')) return all.flatMap(({ members = [] }) => members);
  const nodes = subjects.flatMap((topic) => (topic.kind === 'node' ? topic.node.toLowerCase() : []));
  const services = [...servicesInScope(own, newer, question)];
  return all
    .map(indexOf)
    .flatMap(({ onNode, ofService }) => [
      ...nodes.flatMap((node) => onNode.get(node) ?? []),
      ...services.flatMap((service) => ofService.get(service) ?? []),
    ]);
}

function servicesInScope(own: Shown, newer: readonly Shown[], question: Question): ReadonlySet<string> {
  const subjects = subjectsOf(question);
  const named = subjects.flatMap((topic) => (topic.kind === 'service' ? topic.service.toLowerCase() : []));
  const shown = own.services.map((service) => service.toLowerCase());
  if (!question.isOfProxies) return new Set(subjects.length > 0 ? named : shown);
  const proxies = newer.flatMap((one) => one.proxies ?? []).filter(([, destination]) => named.includes(destination));
  return new Set([...shown, ...proxies.map(([service]) => service)]);
}

/** Returns a function that takes from a newer answer what concerns the own one. */
export function narrowing(own: Shown, newer: readonly Shown[], question: Question): (shown: Shown) => Shown {
  const members = [...(own.members ?? []), ...membersInScope(own, newer, question)];
  const keys = new Set([...members.map(keyOfMember), ...members.map(keyOfNode)]);
  return (shown) => {
    const index = indexOf(shown);
    const common = [...keys.intersection(index.members)];
    // In older files, a node or an instance has no member.
    const nodes = [...common, ''].flatMap((key) => index.values.get(key) ?? []);
    return { ...shown, nodes, members: common.map((key) => index.members.get(key)!) };
  };
}
