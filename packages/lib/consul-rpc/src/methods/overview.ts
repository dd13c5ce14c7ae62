import { list } from '@tribune/consul-data/forms';
import { dcSpecificRequest, nodeSpecificRequest } from '../structures/catalog';
import { datacenterIndexedCheckServiceNodes, indexedIntentions, intentionQueryRequest } from '../structures/mesh';
import {
  assignServiceManualVIPsRequest,
  assignServiceManualVIPsResponse,
  catalogSummary,
  datacenterMap,
  federationStateQuery,
  federationStateResponse,
  indexedFederationStates,
  indexedNodeDump,
} from '../structures/operator';
import { read, write, type Methods } from './method';
import { serviceDump } from './service-dump';

/** Everything at once: for the pages of Consul's web UI, and for mesh gateways. */
export const overviewMethods: Methods = {
  'Internal.NodeDump': read(
    dcSpecificRequest,
    indexedNodeDump,
    () => ({ path: ['internal', 'ui', 'nodes'] }),
    (nodes) => ({ Dump: nodes }),
  ),
  'Internal.NodeInfo': read(
    nodeSpecificRequest,
    indexedNodeDump,
    ({ Node }) => ({ path: ['internal', 'ui', 'node', Node] }),
    (node) => ({ Dump: node && [node] }),
  ),
  'Internal.CatalogOverview': write(dcSpecificRequest, catalogSummary, () => ({
    path: ['internal', 'ui', 'catalog-overview'],
  })),
  'Internal.ServiceDump': serviceDump,
  'Internal.GatewayIntentions': read(
    intentionQueryRequest,
    indexedIntentions,
    ({ Match }) => ({ path: ['internal', 'ui', 'gateway-intentions', Match?.Entries?.[0]?.Name ?? ''] }),
    (found: readonly object[] | null, _, guard) => ({ Intentions: guard.kept(found) }),
  ),
  'Internal.AssignManualServiceVIPs': write(
    assignServiceManualVIPsRequest,
    assignServiceManualVIPsResponse,
    ({ Service, ManualVIPs }) => ({
      ...{ method: 'PUT', path: ['internal', 'service-virtual-ip'] },
      body: { Service, ManualVIPs },
    }),
  ),
  'FederationState.Get': read(
    federationStateQuery,
    federationStateResponse,
    ({ TargetDatacenter }) => ({ path: ['internal', 'federation-state', TargetDatacenter] }),
    (found: object) => found,
  ),
  'FederationState.List': read(
    dcSpecificRequest,
    indexedFederationStates,
    () => ({ path: ['internal', 'federation-states'] }),
    (states) => ({ States: states }),
  ),
  'FederationState.ListMeshGateways': read(
    dcSpecificRequest,
    datacenterIndexedCheckServiceNodes,
    () => ({ path: ['internal', 'federation-states', 'mesh-gateways'] }),
    (gateways) => ({ DatacenterNodes: gateways }),
  ),
  'Coordinate.ListDatacenters': write(dcSpecificRequest, list(datacenterMap), () => ({
    path: ['coordinate', 'datacenters'],
  })),
};
