import type { Node, ServiceInstance } from '@tribune/model';
import { localName, type StoredName } from '@tribune/tenancy';
import { isIdPrefix } from '../tables/nodes';
import { indexed, maxIndex, serviceIndex } from './indexed';
import { linkedGateways, SERVICE_DEFAULTS, TERMINATING_GATEWAY, type LinkedGateways } from './linked-gateways';
import { entryIndexName } from '../tables/indexes';
import { tagsByService } from '../tables/service-tags';
import type { ReadTables } from '../tables/tables';
import type { Indexed, WatchKey } from '../view/view';

/** An instance with its node, as in `/v1/catalog/service`. */
export interface ServiceNode {
  readonly node: Node;
  readonly service: ServiceInstance;
}

export interface NodeServices {
  readonly node: Node;
  readonly services: readonly ServiceInstance[];
}

export type Meta = Readonly<Record<string, string>>;

export interface InstanceFilter {
  /** An instance must have all of these tags, in any letter case. */
  readonly tags?: readonly string[];
  /** The metadata of its node must contain all of these pairs. */
  readonly nodeMeta?: Meta;
  /** Find instances that accept Connect traffic for the name, also those of its terminating gateways. */
  readonly connect?: boolean;
  /** With `connect`: only proxies and native instances. */
  readonly withoutGateways?: boolean;
}

export function listNodes(tables: ReadTables, filter: { readonly nodeMeta?: Meta } = {}): Indexed<readonly Node[]> {
  const nodes: Node[] = [];
  const fits = metaTest(filter.nodeMeta);
  for (const node of tables.nodes.rows()) if (fits(node.meta)) nodes.push(node);
  return indexed(tables.indexes.get('nodes'), nodes, ['nodes']);
}

/** By name or, if there is none, by node id (UUID text of two digits or more that matches only one node). */
export function findNode(tables: ReadTables, nameOrId: StoredName): Indexed<Node | undefined> {
  const id = localName(nameOrId);
  const node = tables.nodes.get(nameOrId) ?? tables.nodes.byIdPrefix(id);
  // A missing node may be registered later with this name or, if the text looks like one, this id.
  const watch = node || !isIdPrefix(id) ? nodeWatch(node?.node ?? nameOrId) : 'nodes';
  return indexed(tables.indexes.get('nodes'), node, [watch]);
}

/** A node and the services on it, ordered by id. */
export function nodeServices(tables: ReadTables, nameOrId: StoredName): Indexed<NodeServices | undefined> {
  const index = maxIndex(tables, 'nodes', 'services');
  const { value: node, watch } = findNode(tables, nameOrId);
  return indexed(index, node && { node, services: tables.services.onNode(node.node) }, watch);
}

/** Service names with the tags of all their instances (in order of appearance, without duplicates). */
export function listServices(
  tables: ReadTables,
  filter: { readonly nodeMeta?: Meta } = {},
): Indexed<ReadonlyMap<StoredName, readonly string[]>> {
  const { nodeMeta } = filter;
  if (!nodeMeta || Object.keys(nodeMeta).length === 0)
    return indexed(maxIndex(tables, 'services'), tables.services.tags(), ['services']);
  const { index, value, watch } = listInstances(tables, filter);
  return indexed(index, tagsByService(value.map(({ service }) => service)), watch);
}

/** Every instance of every service with its node, by service name. */
export function listInstances(
  tables: ReadTables,
  filter: { readonly nodeMeta?: Meta } = {},
): Indexed<readonly ServiceNode[]> {
  const instances: ServiceNode[] = [];
  const fits = metaTest(filter.nodeMeta);
  for (const service of tables.services.byName()) {
    const node = tables.nodes.get(service.node);
    if (node && fits(node.meta)) instances.push({ node, service });
  }
  return indexed(maxIndex(tables, 'services', 'nodes'), instances, ['services', 'nodes']);
}

export function serviceInstances(
  tables: ReadTables,
  name: StoredName,
  filter: InstanceFilter = {},
): Indexed<readonly ServiceNode[]> {
  const { index, value: rows, watch } = instanceRows(tables, name, filter, false);
  const value: ServiceNode[] = [];
  const fits = instanceTest(filter);
  for (const service of rows) {
    const node = tables.nodes.get(service.node);
    if (node && fits(node, service)) value.push({ node, service });
  }
  return { index, value, watch };
}

/** The instances for a name, before tags and nodes are looked at. `checks`: the answer has their checks. */
export function instanceRows(
  tables: ReadTables,
  name: StoredName,
  { connect = false, withoutGateways = false }: InstanceFilter,
  checks: boolean,
): Indexed<readonly ServiceInstance[]> {
  const { services, indexes } = tables;
  const own = serviceIndex(tables, name, { connect, checks });
  if (!connect || withoutGateways)
    return indexed(own, connect ? services.connectFor(name) : services.named(name), [serviceWatch(name, connect)]);
  const gateways = linkedGateways(tables, name);
  const read = gatewaySources(name, gateways);
  const index = Math.max(
    own,
    ...read.kinds.map((kind) => indexes.get(entryIndexName(kind))),
    ...read.services.map((service) => serviceIndex(tables, service, { connect: false, checks })),
  );
  return indexed(index, services.connectFor(name, gateways.names), connectWatch(name, gateways));
}

/** Who accepts Connect traffic for a service can only change when one of these does. */
export function connectWatch(name: StoredName, gateways: LinkedGateways): readonly WatchKey[] {
  const { kinds, services } = gatewaySources(name, gateways);
  return [
    serviceWatch(name, true),
    ...kinds.map((kind) => `entries/${kind}`),
    ...services.map((service) => serviceWatch(service, false)),
  ];
}

/** The kinds of entries, and the services, on which the instances of the gateways to a service depend. */
const gatewaySources = (name: StoredName, { names, hasWildcard }: LinkedGateways) =>
  hasWildcard
    ? { kinds: [TERMINATING_GATEWAY, SERVICE_DEFAULTS], services: [...names, name] }
    : { kinds: [TERMINATING_GATEWAY], services: names };

/** Created once per query: clients may send many tags and pairs. */
export function instanceTest({
  tags = [],
  nodeMeta,
}: InstanceFilter): (node: Node, service: ServiceInstance) => boolean {
  const hasMeta = metaTest(nodeMeta);
  if (tags.length === 0) return (node) => hasMeta(node.meta);
  const wanted = tags.map((tag) => tag.toLowerCase());
  return (node, service) => hasTags(service.tags, wanted) && hasMeta(node.meta);
}

function hasTags(tags: readonly string[] | null, wanted: readonly string[]): boolean {
  const have = new Set((tags ?? []).map((tag) => tag.toLowerCase()));
  return wanted.every((tag) => have.has(tag));
}

/** Whether the metadata of a node contains all of these pairs. */
export function metaTest(wanted: Meta | undefined): (meta: Meta | null | undefined) => boolean {
  const pairs = Object.entries(wanted ?? {});
  if (pairs.length === 0) return () => true;
  return (meta) => !!meta && pairs.every(([key, value]) => Object.hasOwn(meta, key) && meta[key] === value);
}

export function nodeWatch(node: string): string {
  return `node/${node.toLowerCase()}`;
}

export function serviceWatch(service: string, connect: boolean): string {
  return `${connect ? 'connect' : 'service'}/${service.toLowerCase()}`;
}
