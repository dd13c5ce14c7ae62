import type { Topic } from '@tribune/protocol';
import type { StoredName } from '@tribune/tenancy';

/** The fields of a node, an instance or a check by which answers about different subjects are compared. */
export interface ShownRow {
  readonly node?: StoredName | undefined;
  readonly address?: string | undefined;
  /** Only an instance has these four. */
  readonly service?: StoredName | undefined;
  readonly id?: string | undefined;
  readonly port?: number | undefined;
  readonly tags?: readonly string[] | null | undefined;
  readonly checkId?: string | undefined;
  readonly serviceId?: string | undefined;
  readonly serviceName?: string | undefined;
  readonly status?: string | undefined;
  readonly createIndex?: number | undefined;
  readonly modifyIndex?: number | undefined;
  /** Its address may be the one for the WAN, which cannot be compared with the own address in other answers. */
  readonly mayBeTranslated?: boolean;
  /** The result of a prepared query has one row with only its service, and with the place that it has failed over to. */
  readonly place?: string | undefined;
}

/** A node, whose id and service are empty, or an instance. The indexes are those of its creation and of its newest critical check. */
export type Member = readonly [node: string, id: string, service: string, createIndex: number, failingIndex: number];

type Value = readonly [key: string, value: string, member?: string];

/** What a stored answer says about things that other answers show, too. */
export interface Shown {
  /** The address of each node, the address, port and tags of each instance, and the status and the member of each check. */
  readonly nodes: readonly Value[];
  /** It has all checks of each node and instance whose own row it has. */
  readonly hasChecks?: boolean;
  /** The services that it has instances of. */
  readonly services: readonly StoredName[];
  readonly members?: readonly Member[];
  /** The highest index of its rows. */
  readonly changedAt?: number;
  /** It is about this other datacenter or peer. */
  readonly place?: string | undefined;
  /** It is the whole result of this prepared query. */
  readonly query?: string | undefined;
}

export const keyOfMember = ([node, id]: Member): string => `${node}\n${id}`;

/** Returns the key of the member that a row is or belongs to. */
export const keyOfRow = (row: ShownRow): string => keyOfMember(memberOf(row));

/**
 * Returns the key of a row in {@link Shown.nodes}. It has the exact names that decide who may read the row, because a value is passed
 * from one token's answer to another's.
 */
export const keyOfValue = ({ node, id, service, checkId, serviceName = '' }: ShownRow): string =>
  JSON.stringify(service ? [node, service, id] : checkId ? [node, serviceName, '', checkId] : [node]);

export function shownBy(
  rows: Iterable<ShownRow>,
  { shows, place }: { readonly shows?: string; readonly place?: string } = {},
): Shown {
  const [nodes, services, members] = [new Map<string, Value>(), new Set<StoredName>(), new Map<string, Member>()];
  let changedAt = 0;
  for (const row of rows) {
    changedAt = Math.max(changedAt, row.modifyIndex ?? 0);
    // A peer's name begins with that of the datacenter that has the peering.
    if (row.place) place = row.place.startsWith('/') ? (place ?? '') + row.place : row.place;
    const { node, address, service, checkId, status } = row;
    if (service) services.add(service);
    if (!node) continue;
    const key = keyOfRow(row);
    members.set(key, memberOf(row, members.get(key)));
    const value = service ? JSON.stringify([address ?? '', row.port ?? 0, row.tags ?? []]) : checkId ? status : address;
    const name = keyOfValue(row);
    if (value !== undefined && !(place && row.mayBeTranslated))
      nodes.set(name, checkId ? [name, value, key] : [name, value]);
  }
  const hasChecks = shows === undefined || shows === 'selection';
  return {
    nodes: [...nodes.values()],
    services: [...services],
    members: [...members.values()],
    hasChecks,
    changedAt,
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
    Math.max(known?.[4] ?? 0, checkId && row.status === 'critical' ? createIndex : 0),
  ];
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
  56 * (nodes.length + services.length + members.length);
