import { isHttpLike } from '@tribune/config-entry';
import { type ExportedService, type MeshGatewayState } from '@tribune/mesh';
import { inPartitionOf, peeredServerName, statisticsName } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { forwardedCertificate } from '../listener/forwarded-certificate';
import { httpConnectionManager, routesByName } from '../listener/http-connection-manager';
import { requestNormalization } from '../listener/request-normalization';
import { tcpProxy } from '../listener/tcp-proxy';
import { onlyCluster } from '../listener/upstream-filter';
import type { Message } from '../message';
import type { ResourceLists } from '../resource-lists';
import { upstreamRoutes } from '../route/chain-routes';
import { callersSecret } from '../secrets';
import { inboundTls } from '../tls';
import { upstreamResources } from '../upstream-resources';

/** The mesh gateways of a partition have a certificate in common, which names no service. */
export const gatewayCertificate = ({ identity }: MeshGatewayState): StoredName => inPartitionOf(identity, '');

const withCertificate = (state: MeshGatewayState): MeshGatewayState => ({
  ...state,
  identity: gatewayCertificate(state),
});

/** Whether the gateway sees single requests, and routes them. */
export const isRouted = ({ protocol }: ExportedService): boolean => isHttpLike(protocol);

export function exportedResources(service: ExportedService, state: MeshGatewayState): ResourceLists {
  const upstream = upstreamResources(service, withCertificate(state));
  if (!isRouted(service)) return upstream;
  return {
    ...upstream,
    secrets: [...upstream.secrets, callersSecret(service.id, state, service.peers)],
    routes: [upstreamRoutes(service, state)],
  };
}

/** Connections of the peers to which a service is exported. */
export const exportedChain = (service: ExportedService, state: MeshGatewayState): Message => ({
  filterChainMatch: {
    serverNames: service.peers.map(({ name }) => peeredServerName(service.chain.service, name, state.trustDomain)),
  },
  filters: [filter(service, state)],
  transportSocket: isRouted(service) ? inboundTls(withCertificate(state), service.id) : undefined,
});

function filter(service: ExportedService, state: MeshGatewayState): Message {
  const { id, protocol, maxRequestHeadersKb } = service;
  const { accessLogs, settings, datacenter } = state;
  const statPrefix = `mesh_gateway_local_peered.${statisticsName(service.chain.service, datacenter)}`;
  if (!isRouted(service)) return tcpProxy(statPrefix, onlyCluster(service), accessLogs);
  return httpConnectionManager({
    ...{ statPrefix, protocol, accessLogs },
    settings: { ...settings, MaxRequestHeadersKB: maxRequestHeadersKb ?? settings.MaxRequestHeadersKB },
    routes: routesByName(id, state),
    // The services decide by it who may call.
    more: { ...requestNormalization(state), ...forwardedCertificate('SANITIZE_SET') },
  });
}
