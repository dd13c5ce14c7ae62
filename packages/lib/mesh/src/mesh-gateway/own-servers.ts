import { meshOf } from '@tribune/config-entry';
import { CONSUL_SERVICE_NAME, serverNameOf } from '@tribune/model';
import { DEFAULT_NAME } from '@tribune/tenancy';
import type { Endpoint } from '../endpoint/endpoint';
import type { Surroundings } from '../surroundings';

/** The servers of this cluster, if peered clusters reach them through mesh gateways (`PeerThroughMeshGateways`). */
export interface OwnServers {
  /** Those in their certificates: the own authority's name comes first, then that of `tls` in the configuration. */
  readonly names: readonly string[];
  readonly endpoints: readonly Endpoint[];
}

/** Whether mesh gateways are between the servers of this cluster and those of peers. */
export const connectsToPeers = ({ entries }: Pick<Surroundings['configuration'], 'entries'>): boolean =>
  meshOf(entries, DEFAULT_NAME)?.Peering?.PeerThroughMeshGateways === true;

export function ownServers({ configuration, catalog, sources, trust }: Surroundings): OwnServers | undefined {
  if (!connectsToPeers(configuration)) return undefined;
  const { datacenter, dnsDomains = ['consul'] } = sources;
  // Only connections with TLS have a server name. Each server answers, so a failed one is no reason to leave it out.
  const endpoints = catalog.instances(CONSUL_SERVICE_NAME).flatMap(({ node, service }) => {
    const port = Number(service.meta?.['grpc_tls_port'] ?? 0);
    return port > 0 ? [{ address: service.address || node.address, port, isHealthy: true, weight: 1 }] : [];
  });
  const names = [`server.${datacenter}.peering.${trust.trustDomain}`, serverNameOf(datacenter, dnsDomains[0]!)];
  return endpoints.length > 0 ? { names, endpoints } : undefined;
}
