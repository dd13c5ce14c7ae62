import { sleep, TransportSecurity, type Clock, type Security } from '@tribune/platform';
import { PEER_MESH, type PeerMesh } from '@tribune/model';
import { connectPeer, RpcStatus, type PeerConnection } from '@tribune/protocol';
import type { ReadTables } from '@tribune/state-store';
import { networkTarget } from '../network-target';
import type { PeerContact, Peering } from '../peering';
import { trustDomainIn } from './trust-domain';

/** A cluster that has just started makes tokens some seconds before it has a certificate. Milliseconds. */
const EXCHANGE_MS = 10_000;
/** To reach one server. Milliseconds. */
const CONNECT_MS = 1_500;
const PAUSE_MS = 150;

/** gRPC's status in an error; undefined for others. */
export const statusOf = (error: unknown): RpcStatus | undefined => (error as { readonly code?: RpcStatus }).code;

/** A server of a peer. */
export function connectTo(address: string, peering: Peering, tables: ReadTables): PeerConnection {
  const { serverName } = peering.contact!;
  return connectPeer(networkTarget(address), securityFor({ serverName, authorities: authoritiesOf(peering, tables) }));
}

/** Those of the token, and those that the peer has had since. PEM. */
export function authoritiesOf({ Name, contact }: Peering, tables: ReadTables): readonly string[] {
  const { authorities, serverName } = contact!;
  const row = tables.entries.get(PEER_MESH, Name);
  const mesh = row && (JSON.parse(row.value) as PeerMesh);
  const later = mesh && mesh.trustDomain === trustDomainIn(serverName) ? mesh.roots : [];
  return [...new Set([...authorities, ...later])];
}

const securityFor = ({ authorities, serverName }: Pick<PeerContact, 'authorities' | 'serverName'>): Security =>
  authorities.length === 0 ? 'plain' : TransportSecurity.trusting('peering', authorities, serverName);

/** The secret of the stream for that of a token, from the first server that answers. Rejects with the last error. */
export async function exchangeSecret(
  contact: PeerContact,
  [peerId, secret]: readonly [string, string],
  clock: Clock,
): Promise<string> {
  const endMs = clock.monotonicMs() + EXCHANGE_MS;
  const { addresses } = contact;
  for (let turn = 0; ; turn++) {
    const connection = connectPeer(networkTarget(addresses[turn % addresses.length]!), securityFor(contact));
    try {
      return await connection.exchangeSecret(peerId, secret, CONNECT_MS, EXCHANGE_MS);
    } catch (error) {
      const isFinal = [RpcStatus.PERMISSION_DENIED, RpcStatus.UNIMPLEMENTED].includes(statusOf(error)!);
      if (isFinal || (clock.monotonicMs() > endMs && turn + 1 >= addresses.length)) throw error;
      await sleep(clock, PAUSE_MS);
    } finally {
      connection.close();
    }
  }
}
