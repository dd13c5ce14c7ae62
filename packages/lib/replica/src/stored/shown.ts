import { proxyDestination, type JsonObject, type Node, type ServiceInstance } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import { decodedName, type StoredName } from '@tribune/tenancy';

/** The other fields of a node or an instance that a DNS answer or a prepared query takes over. */
export interface Details extends Partial<Pick<ServiceInstance, 'meta' | 'weights' | 'ports'>> {
  readonly taggedAddresses?: (Node | ServiceInstance)['taggedAddresses'];
}

/** The fields of a node, an instance or a check by which answers about different subjects are compared. */
export interface ShownRow extends Details {
  readonly node?: StoredName | undefined;
  readonly address?: string | undefined;
  /** Only an instance has these five. */
  readonly service?: StoredName | undefined;
  readonly id?: string | undefined;
  readonly port?: number | undefined;
  readonly tags?: readonly string[] | null | undefined;
  readonly proxy?: JsonObject | null | undefined;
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

/** A node, whose id and service are empty, or an instance. The index is 0 if the answer does not have that of its creation. */
export type Member = readonly [node: string, id: string, service: string, createIndex: number];

/**
 * One row. Its text is the address of a node, the address, port and tags of an instance, or the status of a check, which has no details.
 * Older files have only the first two elements, and the member of a check.
 */
export type Value = readonly [key: string, text: string, member?: string, modifyIndex?: number, details?: string];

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
  /** It does not come with the index of its service, which also rises when a check is removed. */
  readonly lacksIndex?: boolean | undefined;
  /** It is about this other datacenter or peer. */
  readonly place?: string | undefined;
  /** It is the whole result of this prepared query. */
  readonly query?: string | undefined;
}

export const keyOfMember = ([node, id]: Member): string => `${node}\n${id}`;

export const keyOfNode = ([node]: Member): string => `${node}\n`;

/** Returns the key of the member that a row is or belongs to. */
export const keyOfRow = (row: ShownRow): string => keyOfMember(memberOf(row));

/**
 * Returns the key of a row in {@link Shown.nodes}. It has the exact names that decide who may read the row, because a value is passed
 * from one token's answer to another's.
 */
export const keyOfValue = ({ node, id, service, checkId, serviceName = '' }: ShownRow): string =>
  JSON.stringify(service ? [node, service, id] : checkId ? [node, serviceName, '', checkId] : [node]);

/** Returns the names that the key of a value consists of. */
export function namesIn([key]: Value): Pick<ShownRow, 'node' | 'service' | 'checkId'> {
  const [node, service, , checkId] = JSON.parse(key) as readonly string[];
  return { node: decodedName(node!), service: service ? decodedName(service) : undefined, checkId };
}

export const isCheck = ([, , member, , details]: Value): boolean => member !== undefined && details === undefined;

/** Returns the fields of a node or an instance that a value has. */
export function fieldsIn(value: Value): Details & Pick<ShownRow, 'address' | 'port' | 'tags'> {
  const [, text, , , details] = value;
  const isInstance = namesIn(value).service !== undefined;
  const [address, port, tags] = isInstance ? (JSON.parse(text) as [string, number, readonly string[]]) : [text];
  const rest = details && { ...(isInstance ? NO_INSTANCE_DETAILS : NO_DETAILS), ...(JSON.parse(details) as Details) };
  return { address, ...(isInstance && { port, tags }), ...rest };
}

const NO_DETAILS: Details = { meta: null, taggedAddresses: null };
const NO_INSTANCE_DETAILS: Details = { ...NO_DETAILS, weights: { passing: 1, warning: 1 }, ports: null };

/** Returns undefined for an empty map. */
function sorted(map: object | null | undefined): object | undefined {
  const entries = Object.entries(map ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
  if (entries.length === 0) return undefined;
  return Object.fromEntries(
    entries.map(([name, one]) => [name, typeof one === 'object' ? sorted(one as object) : one]),
  );
}

/** Leaves out the defaults. */
const encodeDetails = ({ meta, taggedAddresses, weights, ports }: Details): string =>
  JSON.stringify({
    meta: sorted(meta),
    taggedAddresses: sorted(taggedAddresses),
    weights: weights && (weights.passing !== 1 || weights.warning !== 1) ? sorted(weights) : undefined,
    ports: ports?.length ? ports.map(sorted) : undefined,
  });

function valueOf(row: ShownRow, member: string): Value | undefined {
  const { service, checkId, address, status, modifyIndex = 0 } = row;
  const text = service ? JSON.stringify([address ?? '', row.port ?? 0, row.tags ?? []]) : checkId ? status : address;
  if (text === undefined) return undefined;
  const key = keyOfValue(row);
  return checkId ? [key, text, member, modifyIndex] : [key, text, member, modifyIndex, encodeDetails(row)];
}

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
    const value = place && row.mayBeTranslated ? undefined : valueOf(row, key);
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
