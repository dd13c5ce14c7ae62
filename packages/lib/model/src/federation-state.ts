import { DEFAULT_NAME, tenantOf } from '@tribune/tenancy';
import type { CheckServiceNode, ServiceInstance } from './catalog';

/** The kind of the entries with what all datacenters know of each, by its name: a {@link FederationState}. The primary writes them. */
export const FEDERATION_STATE = 'federation-state';

export interface FederationState {
  readonly datacenter: string;
  /** All of its mesh gateways. */
  readonly gateways: readonly CheckServiceNode[];
  /** RFC 3339, in UTC. */
  readonly updatedAt: string;
}

/** In the metadata of a mesh gateway: `1` if it also connects the servers of datacenters. */
export const FEDERATION_TAG = 'consul-wan-federation';

/** A mesh gateway carries the calls of its whole partition, so one that a team registers in its own namespace is none. */
export const isMeshGateway = ({ kind, service }: Pick<ServiceInstance, 'kind' | 'service'>): boolean =>
  kind === 'mesh-gateway' && tenantOf(service).namespace === DEFAULT_NAME;

/** Only the mesh gateways of the default partition connect datacenters. */
export const connectsDatacenters = (instance: Pick<ServiceInstance, 'kind' | 'service'>): boolean =>
  isMeshGateway(instance) && tenantOf(instance.service).partition === DEFAULT_NAME;

export const connectsServers = ({ service }: Pick<CheckServiceNode, 'service'>): boolean =>
  connectsDatacenters(service) && service.meta?.[FEDERATION_TAG] === '1';

/** What connections for gossip between datacenters negotiate by TLS (ALPN), on the port of server RPC. */
export const GOSSIP_PROTOCOLS = {
  packets: 'consul/wan-gossip/packet',
  stream: 'consul/wan-gossip/stream',
} as const;

/** By which the mesh gateways find the servers of a datacenter, or one of them. Also in their certificates. */
export const serverNameOf = (datacenter: string, domain: string, node = ''): string =>
  `${node === '' ? '' : `${node}.`}server.${datacenter}.${domain}`;
