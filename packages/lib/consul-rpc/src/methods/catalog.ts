import { toRead } from '@tribune/acl';
import { entriesIn, mutualTlsMode, type Entries } from '@tribune/config-entry';
import {
  list,
  structure,
  text,
  type Read,
  checkRecord,
  instanceRecord,
  nodeRecord,
  serviceNodeRecord,
} from '@tribune/consul-data/forms';
import { PEER_ADDRESS, peerAddressName, VIRTUAL_ADDRESS, type ServiceInstance } from '@tribune/model';
import { nodeServices, registeredCheck, nodeChecks } from '@tribune/state-store';
import { DEFAULT_TENANT, inDefaultTenant, lowerCased, qualify } from '@tribune/tenancy';
import {
  datacentersRequest,
  dcSpecificRequest,
  deregisterRequest,
  indexedGatewayServices,
  indexedHealthChecks,
  indexedNodes,
  indexedNodeServiceList,
  indexedNodeServices,
  indexedServiceList,
  indexedServiceNodes,
  indexedServices,
  nodeSpecificRequest,
  registerRequest,
  serviceSpecificRequest,
} from '../structures/catalog';
import { method, read, write, type Method, type Methods } from './method';

const NOTHING = structure({});

/** Which instances of a service are meant. */
export const chosen = (request: Read<typeof serviceSpecificRequest>): Readonly<Record<string, readonly string[]>> => {
  const { TagFilter, ServiceTag, ServiceTags } = request;
  const tags = ServiceTags?.length ? ServiceTags : [ServiceTag];
  // An empty tag matches nothing, so it is sent, too.
  return TagFilter ? { tag: tags } : {};
};

/** The agent has completed the registration of a proxy from configuration entries. */
function registeredInstance(row: ServiceInstance, entries: Entries): object {
  const record = instanceRecord(row, row.ownWeights);
  if (row.kind === '') return record;
  const service = (row.proxy?.DestinationServiceName as string | undefined) || row.service;
  return { ...record, Proxy: { ...row.proxy, MutualTLSMode: mutualTlsMode(inDefaultTenant(service), entries) } };
}

/** What an agent has registered, exactly, for its comparison with what it has itself. */
const registeredServices = method(nodeSpecificRequest, indexedNodeServiceList, async (request, { state, signal }) => {
  const { value, ...meta } = await state.read(request, signal, (tables) => {
    const { value: found, ...rest } = nodeServices(tables, inDefaultTenant(request.Node));
    const entries = entriesIn(tables.entries);
    const services = found?.services.map((row) => registeredInstance(row, entries));
    return { ...rest, value: found && { Node: nodeRecord(found.node), Services: services?.length ? services : null } };
  });
  return { NodeServices: value, ...meta };
});
const registeredChecks = method(nodeSpecificRequest, indexedHealthChecks, async (request, { state, signal }) => {
  const { value, ...meta } = await state.read(request, signal, (tables) => {
    const { value: rows, ...found } = nodeChecks(tables, inDefaultTenant(request.Node));
    return { ...found, value: rows.flatMap((row) => registeredCheck(tables, row.node, row.checkId) ?? []) };
  });
  return { HealthChecks: value.map(checkRecord), ...meta };
});

/** Questions of an agent's clients have more to them than its own, for which `exact` is. */
const exactly =
  (exact: Method, others: Method): Method =>
  (packed, call) => {
    const { Datacenter, Filter, PeerName, MergeCentralConfig } = nodeSpecificRequest.read(packed);
    const isHere = Datacenter === '' || Datacenter === call.state.datacenter;
    return (isHere && `${Filter}${PeerName}` === '' && !MergeCentralConfig ? exact : others)(packed, call);
  };

const ofNode: Methods = {
  'Catalog.NodeServiceList': exactly(
    registeredServices,
    read(
      nodeSpecificRequest,
      indexedNodeServiceList,
      ({ Node }) => ({ path: ['catalog', 'node-services', Node] }),
      (services) => ({ NodeServices: services }),
    ),
  ),
  'Health.NodeChecks': exactly(
    registeredChecks,
    read(
      nodeSpecificRequest,
      indexedHealthChecks,
      ({ Node }) => ({ path: ['health', 'node', Node] }),
      (checks) => ({ HealthChecks: checks }),
    ),
  ),
};

const ofService = read(
  serviceSpecificRequest,
  indexedServiceNodes,
  (request) => ({
    path: ['catalog', request.Connect ? 'connect' : 'service', request.ServiceName],
    query: chosen(request),
  }),
  (instances) => ({ ServiceNodes: instances }),
);

/** Reverse lookups of DNS have no name. */
const withAddress = method(serviceSpecificRequest, indexedServiceNodes, async (request, { state, signal }) => {
  const { value, ...meta } = await state.read(request, signal, (tables) => ({
    index: Math.max(1, tables.indexes.get('services')),
    watch: ['services'],
    value: [...tables.services.rows()]
      .filter(({ address }) => address !== '' && address === request.ServiceAddress)
      .flatMap((row) => {
        const node = tables.nodes.get(row.node);
        return node ? [serviceNodeRecord(node, row)] : [];
      }),
  }));
  return { ServiceNodes: value, ...meta };
});

export const catalogMethods: Methods = {
  ...ofNode,
  'Catalog.Register': write(
    registerRequest,
    NOTHING,
    ({ Token: _, ...body }) => ({ method: 'PUT', path: ['catalog', 'register'], body }),
    () => ({}),
  ),
  'Catalog.Deregister': write(
    deregisterRequest,
    NOTHING,
    ({ Datacenter, Node, ServiceID, CheckID }) => ({
      ...{ method: 'PUT', path: ['catalog', 'deregister'] },
      body: { Datacenter, Node, ServiceID, CheckID },
    }),
    () => ({}),
  ),
  'Catalog.ListDatacenters': write(datacentersRequest, list(text), () => ({ path: ['catalog', 'datacenters'] })),
  'Catalog.ListNodes': read(
    dcSpecificRequest,
    indexedNodes,
    () => ({ path: ['catalog', 'nodes'] }),
    (nodes) => ({ Nodes: nodes }),
  ),
  'Catalog.ListServices': read(
    dcSpecificRequest,
    indexedServices,
    () => ({ path: ['catalog', 'services'] }),
    (services) => ({ Services: services }),
  ),
  'Catalog.ServiceList': read(
    dcSpecificRequest,
    indexedServiceList,
    () => ({ path: ['catalog', 'services'] }),
    (services: object) => ({ Services: Object.keys(services).map((name) => ({ Name: name })) }),
  ),
  'Catalog.ServiceNodes': (packed, call) =>
    (serviceSpecificRequest.read(packed).ServiceName === '' ? withAddress : ofService)(packed, call),
  'Catalog.VirtualIPForService': method(serviceSpecificRequest, text, async (request, { state }) => {
    const [name, peer] = [qualify(DEFAULT_TENANT, request.ServiceName), qualify(DEFAULT_TENANT, request.PeerName)];
    await state.require(request.Token, toRead.service(name));
    const { entries } = state.tables;
    const row = peer
      ? entries.get(PEER_ADDRESS, peerAddressName(peer, name))
      : entries.get(VIRTUAL_ADDRESS, lowerCased(name));
    return row ? (JSON.parse(row.value) as string) : '';
  }),
  'Catalog.NodeServices': read(
    nodeSpecificRequest,
    indexedNodeServices,
    ({ Node }) => ({ path: ['catalog', 'node', Node] }),
    (services) => ({ NodeServices: services }),
  ),
  'Catalog.GatewayServices': read(
    serviceSpecificRequest,
    indexedGatewayServices,
    ({ ServiceName }) => ({ path: ['catalog', 'gateway-services', ServiceName] }),
    (services: readonly object[] | null, _, guard) => ({ Services: guard.kept(services) }),
  ),
};
