import * as entries from '@tribune/config-entry';
import {
  formOf,
  membersOf,
  flag,
  flags,
  integer,
  list,
  map,
  optional,
  structure,
  text,
  texts,
} from '@tribune/consul-data/forms';
import * as api from '@tribune/http-api';
import { META, READ } from './read-options';

/** Consul's structures for the catalog and its health. Records have the members that the HTTP API describes. */

export const locality = formOf(api.locality);

export const envoyExtension = formOf(entries.envoyExtension);

export const meshGatewayConfig = formOf(entries.meshGateway);

export const exposeConfig = formOf(entries.expose);

export const transparentProxyConfig = formOf(entries.transparentProxy);

export const accessLogsConfig = formOf(entries.accessLogs);

export const nodeService = formOf(api.instanceRecord);

export const healthCheck = formOf(api.checkRecord);

export const registerRequest = formOf(api.registerRequest);

export const deregisterRequest = structure({
  ...texts('Datacenter', 'Node', 'ServiceID', 'CheckID', 'PeerName', 'Token'),
});

export const datacentersRequest = structure({ ...READ });

export const querySource = structure({
  ...texts('Datacenter', 'Segment', 'Node', 'NodePartition', 'Ip'),
  DisableNode: flag,
});

export const dcSpecificRequest = structure({
  ...texts('Datacenter', 'PeerName'),
  NodeMetaFilters: map(text),
  Source: querySource,
  ...READ,
});

export const nodeSpecificRequest = structure({
  ...texts('Datacenter', 'Node', 'PeerName'),
  MergeCentralConfig: flag,
  ...READ,
});

export const serviceSpecificRequest = structure({
  ...texts('Datacenter', 'PeerName', 'SamenessGroup', 'ServiceName', 'ServiceKind', 'ServiceTag'),
  ...texts('ServiceAddress'),
  ...flags('TagFilter', 'Connect', 'Ingress', 'MergeCentralConfig'),
  HealthFilterType: integer,
  NodeMetaFilters: map(text),
  ServiceTags: list(text),
  Source: querySource,
  ...READ,
});

export const checksInStateRequest = structure({
  ...texts('Datacenter', 'State', 'PeerName'),
  NodeMetaFilters: map(text),
  Source: querySource,
  ...READ,
});

export const node = formOf(api.nodeRecord);

export const indexedNodes = structure({ Nodes: list(optional(node)), ...META });

export const indexedServices = structure({ Services: map(list(text)), ...META });

export const serviceName = structure({ Name: text });

export const indexedServiceList = structure({ Services: list(serviceName), ...META });

export const serviceNode = structure({ ...membersOf(api.serviceNodeRecord), ServiceWeights: formOf(api.weights) });

export const indexedServiceNodes = structure({ ServiceNodes: list(optional(serviceNode)), ...META });

export const nodeServices = structure({ Node: optional(node), Services: map(optional(nodeService)) });

export const indexedNodeServices = structure({ NodeServices: optional(nodeServices), ...META });

export const nodeServiceList = structure({ Node: optional(node), Services: list(optional(nodeService)) });

export const indexedNodeServiceList = structure({ NodeServices: nodeServiceList, ...META });

export const gatewayService = formOf(entries.gatewayServiceRecord);

export const indexedGatewayServices = structure({ Services: list(optional(gatewayService)), ...META });

export const indexedGatewayDump = structure({
  Dump: list(
    structure({
      Node: optional(node),
      Service: optional(nodeService),
      Checks: list(optional(healthCheck)),
      GatewayService: optional(gatewayService),
    }),
  ),
  ...META,
});

export const indexedHealthChecks = structure({ HealthChecks: list(optional(healthCheck)), ...META });

export const checkServiceNode = structure({
  ...membersOf(api.serviceHealthRecord),
  Node: optional(node),
  Service: optional(nodeService),
});

export const indexedCheckServiceNodes = structure({ Nodes: list(checkServiceNode), ...META });
