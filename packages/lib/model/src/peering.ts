import { unscoped, type StoredName } from '@tribune/tenancy';
import type { Locality } from './catalog';
import { PEER_ADDRESS } from './virtual-address';

/** The kind of the entries that hold peered clusters, by their name. Their values contain secrets. */
export const PEERING = 'peering';

/** The same for those that were deleted here, by their ids, until the other cluster knows it. */
export const DELETED_PEERING = 'peering-deleted';

/** The kind of the entries with what peered clusters tell of their service mesh: a {@link PeerMesh} by the name of the peering. */
export const PEER_MESH = 'peer-mesh';

/**
 * Created by the leader once every server knows it. From then on, this cluster speaks Consul's protocol with its peers, if they
 * can, and stores what it imports: {@link PEER_EXPORTS} and {@link peerInstances}.
 */
export const PEER_STREAMS = { kind: 'peer-streams', name: unscoped('consul') } as const;

/** The kind of the entries with the names of the services that a peered cluster exports, as a JSON list by the name of the peering. */
export const PEER_EXPORTS = 'peer-exports';

/** All kinds of {@link peerInstances} begin with it. */
export const PEER_INSTANCES = 'peer-instances/';

/** Entries of these kinds name the namespaces of a peered cluster, and belong to the partition that has the peering. */
export const isOfPeer = (kind: string): boolean =>
  [PEER_ADDRESS, PEER_EXPORTS, PEER_INSTANCES, PEER_MESH].some((start) => kind.startsWith(start));

/** The kind of the entries with the instances of a service of a peered cluster; without a service, what those of all begin with. */
export const peerInstances = (peer: string, service = ''): string =>
  `${PEER_INSTANCES}${peer}/${service.toLowerCase()}`;

/** The service mesh of a peered cluster. */
export interface PeerMesh {
  readonly datacenter: string;
  /** The partition of the other cluster that has the peering. @default default */
  readonly partition?: string;
  readonly trustDomain: string;
  /** Certificates in PEM. */
  readonly roots: readonly string[];
  /** What the other cluster calls this one. */
  readonly ownName: string;
  /** All connections to its services go through them. */
  readonly gateways: readonly PeerGateway[];
  readonly services: readonly PeerService[];
  /** The servers that this cluster connects to. */
  readonly servers?: PeerServers;
}

/** How the servers of a peered cluster are reached. */
export interface PeerServers {
  /** In their certificates. */
  readonly serverName: string;
  /** `host:port` */
  readonly addresses: readonly string[];
}

export interface PeerGateway {
  readonly address: string;
  readonly port: number;
  readonly isHealthy: boolean;
  /** Its share of the connections, from 1 to 128. */
  readonly weight: number;
  readonly locality?: Locality;
}

/** A service that a peered cluster exports. */
export interface PeerService {
  readonly name: StoredName;
  readonly protocol: string;
  /** Other services whose instances can answer, as they present themselves. */
  readonly others?: readonly StoredName[];
  /** None of its instances can answer now, though its gateways can. */
  readonly isDown?: boolean;
}

/** This follows the name of a peer in the error of a read of its services. */
export const IMPORTS_UNKNOWN = 'has not sent its services since the migration';
