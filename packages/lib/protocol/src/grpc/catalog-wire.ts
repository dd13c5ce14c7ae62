import {
  aggregatedStatus,
  checkIn,
  indexedCheck,
  sharedTags,
  type CheckServiceNode,
  type HealthCheck,
  type Node,
  type ServiceInstance,
  type Unindexed as UnindexedRecord,
} from '@tribune/model';
import { DEFAULT_TENANT, type Local } from '@tribune/tenancy';
import { invalidArgument } from '../api/api-error';
import type {
  CatalogDeregistration,
  CatalogRegistration,
  InDatacenter,
  InstancesQuery,
  ListOptions,
  NodesQuery,
  QueryExecution,
  QueryResult,
  ReadOptions,
} from '../api/catalog';
import { pageFromWire, pageToWire } from './list-wire';
import type { CatalogProto, Received, Sent } from './messages';
import {
  consistencyFromWire,
  consistencyToWire,
  jsonFromWire,
  jsonToWire,
  safeFromWire,
  type Uint64,
} from './wire-fields';
import { localInstance, localNode, storedInstance, storedNode } from './tenant-wire';

type Unindexed<T> = UnindexedRecord<T> & { readonly createIndex?: number; readonly modifyIndex?: number };

/** Protobuf cannot distinguish null from an empty map. Consul stores null. */
const mapFromWire = <T>(map: Record<string, T>): Readonly<Record<string, T>> | null =>
  Object.keys(map).length === 0 ? null : map;

const indexesToWire = (record: { readonly createIndex?: number; readonly modifyIndex?: number }) => ({
  createIndex: String(record.createIndex ?? 0),
  modifyIndex: String(record.modifyIndex ?? 0),
});
const indexesFromWire = (wire: { createIndex: Uint64; modifyIndex: Uint64 }, field: string) => ({
  createIndex: safeFromWire(wire.createIndex, `${field}.create_index`),
  modifyIndex: safeFromWire(wire.modifyIndex, `${field}.modify_index`),
});

export function nodeToWire(node: Local<Unindexed<Node>>): Sent<CatalogProto['Node']> {
  const { id, node: name, address, datacenter, taggedAddresses, meta } = node;
  const maps = { taggedAddresses: taggedAddresses ?? {}, meta: meta ?? {} };
  return {
    id,
    node: name,
    partition: '',
    address,
    datacenter,
    ...maps,
    locality: node.locality ?? null,
    ...indexesToWire(node),
  };
}

export function nodeFromWire(wire: Received<CatalogProto['Node']>, field = 'node'): Local<Node> {
  const { id, node, address, datacenter } = wire;
  const maps = { taggedAddresses: mapFromWire(wire.taggedAddresses), meta: mapFromWire(wire.meta) };
  return { id, node, address, datacenter, ...maps, locality: wire.locality, ...indexesFromWire(wire, field) };
}

export function serviceToWire(service: Local<Omit<Unindexed<ServiceInstance>, 'node'>>): Sent<CatalogProto['Service']> {
  const { id, service: name, kind, address, port, weights, enableTagOverride, connectNative } = service;
  return {
    ...{ id, service: name, kind, address, port, weights, enableTagOverride, connectNative },
    tags: service.tags ?? [],
    ports: (service.ports ?? []).map(({ name: portName, port: number, isDefault }) => ({
      name: portName,
      port: number,
      default: isDefault,
    })),
    socketPath: service.socketPath ?? '',
    locality: service.locality ?? null,
    taggedAddresses: service.taggedAddresses ?? {},
    meta: service.meta ?? {},
    proxyJson: jsonToWire(service.proxy),
    protected: service.isProtected ?? false,
    namespace: '',
    partition: '',
    ...indexesToWire(service),
  };
}

export function serviceFromWire(
  wire: Received<CatalogProto['Service']>,
  node: string,
  field = 'service',
): Local<ServiceInstance> {
  const { id, service, kind, tags, address, port, socketPath, enableTagOverride, connectNative, locality } = wire;
  const ports = wire.ports.map((one) => ({ name: one.name, port: one.port, isDefault: one.default }));
  return {
    ...{ node, id, service, kind, tags, address, port, socketPath, enableTagOverride, connectNative, locality },
    ports: ports.length === 0 ? null : ports,
    taggedAddresses: mapFromWire(wire.taggedAddresses),
    meta: mapFromWire(wire.meta),
    weights: wire.weights ?? { passing: 1, warning: 1 },
    proxy: jsonFromWire(wire.proxyJson, `${field}.proxy_json`),
    ...(wire.protected && { isProtected: true }),
    ...indexesFromWire(wire, field),
  };
}

export function checkToWire(check: Local<Unindexed<HealthCheck>>): Sent<CatalogProto['Check']> {
  const { node, checkId, name, status, notes, output, serviceId, serviceName, type } = check;
  const hasDefinition = Object.keys(check.definition).length > 0;
  return {
    ...{ node, checkId, name, status, notes, output, serviceId, serviceName, type },
    serviceTags: check.serviceTags ?? [],
    interval: check.interval ?? '',
    timeout: check.timeout ?? '',
    exposedPort: check.exposedPort ?? 0,
    definitionJson: hasDefinition ? jsonToWire(check.definition) : '',
    ...indexesToWire(check),
  };
}

export function checkFromWire(wire: Received<CatalogProto['Check']>, field = 'check'): Local<HealthCheck> {
  const definition = jsonFromWire(wire.definitionJson, `${field}.definition_json`) ?? {};
  return indexedCheck(
    checkIn(DEFAULT_TENANT, { ...wire, definition, serviceTags: sharedTags(wire.serviceTags) }),
    indexesFromWire(wire, field),
  );
}

/** Converts a node of a response, which names its partition. */
export const listedNodeToWire = (node: Node): Sent<CatalogProto['Node']> => localNode(nodeToWire(node), node);
export const listedNodeFromWire = (wire: Received<CatalogProto['Node']>): Node => storedNode(nodeFromWire(wire), wire);

export function instanceToWire(instance: CheckServiceNode): Sent<CatalogProto['Instance']> {
  const { node, service, checks } = instance;
  const status = aggregatedStatus(checks);
  const wire = { node: nodeToWire(node), service: serviceToWire(service), checks: checks.map(checkToWire), status };
  return localInstance(wire, instance);
}

export function instanceFromWire(wire: Received<CatalogProto['Instance']>): CheckServiceNode {
  if (!wire.node) throw invalidArgument('instance.node', 'is missing');
  if (!wire.service) throw invalidArgument('instance.service', 'is missing');
  const node = nodeFromWire(wire.node, 'instance.node');
  const service = serviceFromWire(wire.service, node.node, 'instance.service');
  const checks = wire.checks.map((check, i) => checkFromWire(check, `instance.checks[${i}]`));
  return storedInstance({ node, service, checks }, wire);
}

export function registrationToWire({
  node,
  skipNodeUpdate,
  service,
  checks,
  message,
}: Local<CatalogRegistration>): Sent<CatalogProto['RegisterRequest']> {
  return {
    message,
    node: nodeToWire(node),
    skipNodeUpdate: skipNodeUpdate ?? false,
    service: service ? serviceToWire(service) : null,
    checks: (checks ?? []).map(checkToWire),
  };
}

/** The indexes a client sends are ignored, as the contract says. */
export function registrationFromWire(wire: Received<CatalogProto['RegisterRequest']>): Local<CatalogRegistration> {
  if (!wire.node) throw invalidArgument('node', 'is missing');
  const node = nodeFromWire({ ...wire.node, ...NO_INDEXES });
  const checks = wire.checks.map((check, i) => checkFromWire({ ...check, ...NO_INDEXES }, `checks[${i}]`));
  const service = wire.service ? serviceFromWire({ ...wire.service, ...NO_INDEXES }, node.node) : undefined;
  return {
    node,
    skipNodeUpdate: wire.skipNodeUpdate,
    checks,
    ...(service ? { service } : {}),
    ...(wire.message ? { message: wire.message } : {}),
  };
}

const NO_INDEXES = { createIndex: '0', modifyIndex: '0' };

export const deregistrationToWire = (given: Local<CatalogDeregistration>): Sent<CatalogProto['DeregisterRequest']> => ({
  node: given.node,
  serviceId: given.serviceId ?? '',
  checkId: given.checkId ?? '',
  datacenter: given.datacenter ?? '',
  message: given.message,
});

export const deregistrationFromWire = (
  wire: Received<CatalogProto['DeregisterRequest']>,
): Local<CatalogDeregistration> => ({
  node: wire.node,
  ...(wire.serviceId === '' ? {} : { serviceId: wire.serviceId }),
  ...(wire.checkId === '' ? {} : { checkId: wire.checkId }),
  ...datacenterFromWire(wire.datacenter),
  ...(wire.message ? { message: wire.message } : {}),
});

export const datacenterFromWire = (datacenter: string): InDatacenter => (datacenter === '' ? {} : { datacenter });

type WireRead = Pick<Received<CatalogProto['ListNodesRequest']>, 'consistency' | 'datacenter'>;

const readOptionsToWire = ({ consistency, datacenter = '' }: ReadOptions & InDatacenter): WireRead => ({
  consistency: consistencyToWire(consistency),
  datacenter,
});

const readOptionsFromWire = (wire: WireRead): ReadOptions & InDatacenter => ({
  consistency: consistencyFromWire(wire.consistency),
  ...datacenterFromWire(wire.datacenter),
});

export const listOptionsToWire = (options: ListOptions): Sent<CatalogProto['ListServicesRequest']> => ({
  ...readOptionsToWire(options),
  ...pageToWire(options),
});

export const listOptionsFromWire = (wire: Received<CatalogProto['ListServicesRequest']>): ListOptions => ({
  ...readOptionsFromWire(wire),
  ...pageFromWire(wire),
});

export const nodesQueryToWire = (query: Local<NodesQuery>): Sent<CatalogProto['ListNodesRequest']> => ({
  ...listOptionsToWire(query),
  node: query.node ?? '',
});

export const nodesQueryFromWire = (wire: Received<CatalogProto['ListNodesRequest']>): Local<NodesQuery> =>
  wire.node === '' ? listOptionsFromWire(wire) : { ...readOptionsFromWire(wire), node: wire.node };

export const executionToWire = (execution: QueryExecution): Sent<CatalogProto['ExecuteQueryRequest']> => ({
  query: execution.query,
  limit: execution.limit ?? 0,
  connect: execution.connect ?? false,
  serviceJson: execution.serviceJson ?? '',
  clientAddress: execution.clientAddress ?? '',
  ...readOptionsToWire(execution),
});

export const executionFromWire = (wire: Received<CatalogProto['ExecuteQueryRequest']>): QueryExecution => ({
  query: wire.query,
  limit: wire.limit,
  connect: wire.connect,
  ...(wire.serviceJson === '' ? {} : { serviceJson: wire.serviceJson }),
  ...(wire.clientAddress === '' ? {} : { clientAddress: wire.clientAddress }),
  ...readOptionsFromWire(wire),
});

export const queryResultToWire = (
  result: QueryResult | undefined,
): Omit<Sent<CatalogProto['ExecuteQueryResponse']>, 'revision' | 'hasNamesBelow' | 'filteredByAcls'> => ({
  found: result !== undefined,
  service: result?.service ?? '',
  instances: (result?.instances ?? []).map(instanceToWire),
  sorted: result?.isSorted ?? false,
  nearClient: result?.isNearClient,
  dnsTtl: result?.dnsTtl ?? '',
  datacenter: result?.datacenter ?? '',
  failovers: result?.failovers ?? 0,
  selectionIndex: result?.selectionIndex,
});

export const queryResultFromWire = (wire: Received<CatalogProto['ExecuteQueryResponse']>): QueryResult | undefined =>
  wire.found
    ? {
        service: wire.service,
        instances: wire.instances.map(instanceFromWire),
        isSorted: wire.sorted,
        ...(wire.nearClient && { isNearClient: true }),
        dnsTtl: wire.dnsTtl,
        datacenter: wire.datacenter,
        failovers: wire.failovers,
        ...(wire.selectionIndex ? { selectionIndex: Number(wire.selectionIndex) } : {}),
        ...(typeof wire.conditions === 'string' && { conditions: wire.conditions }),
      }
    : undefined;

export const instancesQueryToWire = (query: Local<InstancesQuery>): Sent<CatalogProto['InstancesRequest']> => ({
  service: query.service,
  tags: query.tags ?? [],
  passingOnly: query.passingOnly ?? false,
  consistency: consistencyToWire(query.consistency),
  connect: query.connect ?? false,
  address: query.address ?? '',
  ingress: query.ingress ?? false,
  apiGateway: query.apiGateway ?? false,
  datacenter: query.datacenter ?? '',
  peer: query.peer ?? '',
  locality: query.locality ?? null,
  samenessGroup: query.samenessGroup ?? '',
  exportedTo: query.exportedTo ?? '',
  ...pageToWire(query),
});

export const instancesQueryFromWire = (wire: Received<CatalogProto['InstancesRequest']>): Local<InstancesQuery> => ({
  service: wire.service,
  tags: wire.tags,
  passingOnly: wire.passingOnly,
  consistency: consistencyFromWire(wire.consistency),
  connect: wire.connect,
  ingress: wire.ingress,
  apiGateway: wire.apiGateway,
  ...(wire.address === '' ? {} : { address: wire.address }),
  ...(wire.peer === '' ? {} : { peer: wire.peer }),
  ...(wire.locality && { locality: wire.locality }),
  ...(wire.samenessGroup && { samenessGroup: wire.samenessGroup }),
  ...(wire.exportedTo && { exportedTo: wire.exportedTo }),
  ...pageFromWire(wire),
  ...datacenterFromWire(wire.datacenter),
});
