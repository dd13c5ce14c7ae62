import { status } from '@grpc/grpc-js';
import { enforce, toRead } from '@tribune/acl';
import { entriesIn, withCentralConfig, type Proxy } from '@tribune/config-entry';
import { identityOf, type Message } from '@tribune/mesh';
import type { Node, ServiceInstance } from '@tribune/model';
import { RpcError, type DataplaneProto, type Implementation, type Received, type Sent } from '@tribune/protocol';
import { localName, tenantOf, type StoredName } from '@tribune/tenancy';
import { wholeStruct } from '../../codec/well-known';
import { envoyAccessLog } from '../../resources/listener/access-log';
import { clientTenant, type ClientTenant } from '../client-tenant';
import type { StateCollaborators } from '../followed-state';
import { granted, notFound, requireToken } from './answered';

const FEATURES: Sent<DataplaneProto['DataplaneFeatureSupport']>[] = [
  { featureName: 'DATAPLANE_FEATURES_WATCH_SERVERS', supported: true },
  { featureName: 'DATAPLANE_FEATURES_EDGE_CERTIFICATE_MANAGEMENT', supported: true },
  { featureName: 'DATAPLANE_FEATURES_ENVOY_BOOTSTRAP_CONFIGURATION', supported: true },
  { featureName: 'DATAPLANE_FEATURES_FIPS', supported: false },
];

/** What `consul-dataplane` asks before it starts an Envoy. */
export const dataplaneService = (
  { datacenter }: { readonly datacenter: string },
  collaborators: StateCollaborators,
): Implementation<DataplaneProto['DataplaneService']> => ({
  getSupportedDataplaneFeatures: granted(collaborators, (_request, grant) => {
    requireToken(collaborators.access, grant);
    return { supportedDataplaneFeatures: FEATURES };
  }),

  getEnvoyBootstrapParams: granted(collaborators, (request, grant) => {
    const { tables } = collaborators.view;
    const client = clientTenant(request, grant, collaborators.view);
    const node = nodeOf(request, tables.nodes, client);
    const instance = tables.services.get(node.node, client.name(request.serviceId || request.proxyId));
    if (!instance) throw notFound('Service not found');
    enforce(grant, toRead.instance(instance));
    const identity = identityOf(instance);
    const { Config, AccessLogs } = withCentralConfig(
      identity,
      (instance.proxy ?? {}) as Proxy,
      entriesIn(tables.entries),
    );
    return {
      ...tenantOf(identity),
      identity: localName(identity),
      service: localName(identity),
      datacenter,
      nodeName: localName(instance.node),
      config: wholeStruct(Config ?? {}),
      accessLogs: envoyAccessLog((AccessLogs ?? {}) as Message).map((log) => JSON.stringify(log)),
    };
  }),
});

function nodeOf(
  { nodeId = '', nodeName = '' }: Received<DataplaneProto['GetEnvoyBootstrapParamsRequest']>,
  nodes: { get(name: StoredName): Node | undefined; byId(id: string): Node | undefined },
  client: ClientTenant,
): Pick<ServiceInstance, 'node'> {
  if (nodeId === '' && nodeName === '')
    throw new RpcError(status.INVALID_ARGUMENT, 'Node ID or name required to lookup the service');
  const node = nodeId === '' ? nodes.get(client.node(nodeName)) : nodes.byId(nodeId);
  if (!node) throw notFound('node not found');
  return node;
}
