import { proxyDestination } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import type { StoredName } from '@tribune/tenancy';
import { isCheck, valueOf, type ShownRow, type Value } from './values';

/** A node, whose id and service are empty, or an instance. The index is 0 if the answer does not have that of its creation. */
export type Member = readonly [node: string, id: string, service: string, createIndex: number];

/** What a stored answer says about things that other answers show, too. */
export interface Shown {
  /** Its nodes, instances and checks. */
  readonly nodes: readonly Value[];
  /** It has all checks of each node and instance whose own row it has. */
  readonly hasChecks?: boolean;
  /** The services that it has instances of. */
  readonly services: readonly StoredName[];
  readonly members?: readonly Member[];
  /** The services of its proxies, each with its destination. */
  readonly proxies?: readonly (readonly [string, string])[];
  /** It is about this other datacenter or peer. */
  readonly place?: string | undefined;
  /** It is the result of this prepared query, and the reader's rules have hidden nothing. */
  readonly query?: string | undefined;
}

export const keyOfMember = ([node, id]: Member): string => `${node}\n${id}`;

export const keyOfNode = ([node]: Member): string => `${node}\n`;

/** Returns the key of the member that a row is or belongs to. */
export const keyOfRow = (row: ShownRow): string => keyOfMember(memberOf(row));

export function shownBy(
  rows: Iterable<ShownRow>,
  { shows, place }: { readonly shows?: string; readonly place?: string } = {},
): Shown {
  const [nodes, services, members] = [new Map<string, Value>(), new Set<StoredName>(), new Map<string, Member>()];
  const proxies = new Map<string, string>();
  for (const row of rows) {
    // A peer's name begins with that of the datacenter that has the peering.
    if (row.place) place = row.place.startsWith('/') ? (place ?? '') + row.place : row.place;
    const { node, service, proxy } = row;
    if (service) services.add(service);
    if (!node) continue;
    const destination = service && proxy && proxyDestination({ service, proxy });
    if (destination) proxies.set(service.toLowerCase(), destination.toLowerCase());
    const key = keyOfRow(row);
    members.set(key, memberOf(row, members.get(key)));
    const value = valueOf(row, key, place);
    if (value) nodes.set(value[0], value);
  }
  const hasChecks = shows === undefined || shows === 'selection';
  return {
    nodes: [...nodes.values()],
    services: [...services],
    members: [...members.values()],
    proxies: [...proxies],
    hasChecks,
    place,
  };
}

function memberOf(row: ShownRow, known?: Member): Member {
  const { checkId, createIndex = 0 } = row;
  const [id, service] = checkId ? [row.serviceId, row.serviceName] : [row.service && row.id, row.service];
  return [
    row.node!.toLowerCase(),
    id?.toLowerCase() ?? '',
    service?.toLowerCase() ?? '',
    checkId ? (known?.[3] ?? 0) : createIndex,
  ];
}

/** Lists the nodes and instances that it shows with all their checks. */
export const wholeIn = ({ hasChecks, members = [] }: Shown): readonly Member[] =>
  hasChecks ? members.filter(([, , , createIndex]) => createIndex > 0) : [];

/** Lists those of them that pass all checks. */
export function passingIn(shown: Shown): readonly Member[] {
  const ailing = new Set(shown.nodes.map((value) => isCheck(value) && value[1] !== 'passing' && value[2]));
  return wholeIn(shown).filter((member) => !ailing.has(keyOfMember(member)) && !ailing.has(keyOfNode(member)));
}

export function includes({ members = [], services }: Shown, topic: Topic): boolean {
  if (topic.kind === 'node') return members.some(([node]) => node === topic.node.toLowerCase());
  return topic.kind === 'service' && services.some((one) => one.toLowerCase() === topic.service.toLowerCase());
}

/** Lists the keys of the topics of its services and nodes. */
export const subjectsOf = ({ services, members = [], place }: Shown): readonly string[] =>
  [
    ...services.map((service) => `service/${service.toLowerCase()}`),
    ...members.flatMap(([node, id]) => (id === '' ? `node/${node}` : [])),
  ].map((key) => inPlace(key, place));

export const inPlace = (key: string, place: string | undefined): string => (place ? `at/${place}/${key}` : key);

/** Returns about as many bytes as it takes in the file. */
export const sizeOfShown = ({ nodes, services, members = [] }: Shown): number =>
  nodes.reduce(
    (sum, [, , , , details = '']) => sum + details.length,
    56 * (nodes.length + services.length + members.length),
  );
