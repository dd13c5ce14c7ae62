/** The form in which a stored answer records each of its nodes, instances and checks. */
import type { JsonObject, Node, ServiceInstance } from '@tribune/model';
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

/**
 * One row. Its text is the address of a node, the address, port and tags of an instance, or the status of a check, which has no details.
 * A line break precedes the text if its address may be translated. Older files have only the first two elements, and the member of a check.
 */
export type Value = readonly [key: string, text: string, member?: string, modifyIndex?: number, details?: string];

/**
 * Returns the key of a row's value. It has the exact names that decide who may read the row, because a value is passed
 * from one token's answer to another's.
 */
export const keyOfValue = ({ node, id, service, checkId, serviceName = '' }: ShownRow): string =>
  JSON.stringify(service ? [node, service, id] : checkId ? [node, serviceName, '', checkId] : [node]);

/** Returns the names that the key of a value consists of. */
export function namesIn([key]: Value): Pick<ShownRow, 'node' | 'service' | 'id' | 'checkId'> {
  const [node, service, id, checkId] = JSON.parse(key) as readonly string[];
  return { node: decodedName(node!), service: service ? decodedName(service) : undefined, id, checkId };
}

const TRANSLATED = '\n';

export const isCheck = ([, , member, , details]: Value): boolean => member !== undefined && details === undefined;

/** Returns the fields of a node or an instance that a value has. */
export function fieldsIn(value: Value): Details & Pick<ShownRow, 'address' | 'port' | 'tags'> {
  const [, marked, , , details] = value;
  const text = isTranslated(value) ? marked.slice(TRANSLATED.length) : marked;
  const isInstance = namesIn(value).service !== undefined;
  const [address, port, tags] = isInstance ? (JSON.parse(text) as [string, number, readonly string[]]) : [text];
  const rest = details && { ...(isInstance ? NO_INSTANCE_DETAILS : NO_DETAILS), ...(JSON.parse(details) as Details) };
  return { address, ...(isInstance && { port, tags }), ...rest };
}

export const isTranslated = (value: Value): boolean => value[1].startsWith(TRANSLATED);

/** Returns whether `translate_wan_addrs` would change its address or port. */
export function hasOwnWanAddress(value: Value): boolean {
  const { address, port, taggedAddresses } = fieldsIn(value);
  const wan = taggedAddresses?.['wan'];
  return typeof wan === 'object' ? wan.address !== address || wan.port !== port : Boolean(wan) && wan !== address;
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

/** @param place the other datacenter or the peer that the row is from */
export function valueOf(row: ShownRow, member: string, place: string | undefined): Value | undefined {
  const { service, serviceId, checkId, address, status } = row;
  const text = service ? JSON.stringify([address ?? '', row.port ?? 0, row.tags ?? []]) : checkId ? status : address;
  if (text === undefined) return undefined;
  // Each imported service has its own copy of a node and its checks, with other indexes.
  const index = isPeer(place) && !service && !serviceId ? 0 : (row.modifyIndex ?? 0);
  const key = keyOfValue(row);
  if (checkId) return [key, text, member, index];
  return [
    key,
    place && !isPeer(place) && row.mayBeTranslated ? TRANSLATED + text : text,
    member,
    index,
    encodeDetails(row),
  ];
}

export const isPeer = (place: string | undefined): boolean => place?.includes('/') === true;
