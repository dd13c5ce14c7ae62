import { movedTo, PEER_MESH, peeredServerName, recognizedPeers, type PeerMesh } from '@tribune/model';
import { DEFAULT_NAME, localName, type StoredName } from '@tribune/tenancy';
import type { Configuration } from '../configuration';
import { trustIn } from '../trust';

/** A peered cluster, as far as its service mesh is known. */
export interface Peer extends PeerMesh {
  /** What its partition of this cluster calls it. */
  readonly name: string;
}

/** The peers of all partitions, with their stored names. */
export const allPeers = (configuration: Configuration): readonly (Peer & { readonly name: StoredName })[] =>
  configuration.rows(PEER_MESH).map(({ name, value }) => ({ ...(JSON.parse(value) as PeerMesh), name }));

/** The peers of the proxy's partition. */
export const peersIn = (configuration: Configuration): readonly Peer[] =>
  configuration.once('peers', () =>
    allPeers(configuration).flatMap((peer) =>
      configuration.isOwn(peer.name) ? { ...peer, name: localName(peer.name) } : [],
    ),
  );

/** Those whose services can be told by their certificates. No other may call. */
export const recognizedPeersIn = (configuration: Configuration): readonly Peer[] =>
  configuration.once('recognized peers', () => {
    const own = configuration.rows(PEER_MESH).filter(({ name }) => configuration.isOwn(name));
    const rows = recognizedPeers(trustIn(configuration), own);
    return peersIn(configuration).filter((peer) => rows.some(({ name }) => localName(name) === peer.name));
  });

/** A peer's service is stored in the importing partition. This returns the name that it has in its own cluster. */
export const nameAtPeer = (service: StoredName, { partition = DEFAULT_NAME }: PeerMesh): StoredName =>
  movedTo(partition, service);

export const importedServerName = (service: StoredName, peer: PeerMesh): string =>
  peeredServerName(nameAtPeer(service, peer), peer.ownName, peer.trustDomain);
