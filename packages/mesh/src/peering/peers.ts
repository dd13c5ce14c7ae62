import { hostNameOf, PEER_MESH, recognizedPeers, type PeerMesh } from '@tribune/model';
import type { Configuration } from '../configuration';
import { trustIn } from '../trust';

/** A peered cluster, as far as its service mesh is known. */
export interface Peer extends PeerMesh {
  /** What this cluster calls it. */
  readonly name: string;
}

export const peersIn = (configuration: Configuration): readonly Peer[] =>
  configuration.once('peers', () =>
    configuration.rows(PEER_MESH).map(({ name, value }) => ({ ...(JSON.parse(value) as PeerMesh), name })),
  );

/** Those whose services can be told by their certificates. No other may call. */
export const recognizedPeersIn = (configuration: Configuration): readonly Peer[] =>
  configuration.once('recognized peers', () => {
    const rows = recognizedPeers(trustIn(configuration), configuration.rows(PEER_MESH));
    return peersIn(configuration).filter((peer) => rows.some(({ name }) => name === peer.name));
  });

/** The server name by which a peered cluster asks for a service. The name of the peer and the trust domain are those of the service's cluster. */
export const peeredServerName = (service: string, peer: string, trustDomain: string): string =>
  `${hostNameOf(service)}.default.default.${peer}.external.${trustDomain}`;
