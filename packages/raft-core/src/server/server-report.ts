import { connectState } from '@tribune/protocol';
import type { BootstrapState } from './bootstrap';
import type { ClusterView } from './identity/kinship';
import type { RaftServerCollaborators } from './options';

/** What another server says about itself. */
export type ServerReport = BootstrapState & Omit<ClusterView, 'id'>;

export async function reportOf(
  address: string,
  { security, clock, random, logger }: RaftServerCollaborators,
): Promise<ServerReport> {
  const ports = { security, clock, random, logger };
  const peer = connectState({ servers: () => [address], holdMs: 0, forwarded: true, ...ports });
  try {
    // The term is read last: it may only be too high.
    const { serverId, servers, cluster } = await peer.raftConfiguration();
    const { term, leaderId } = await peer.status();
    return {
      serverId,
      term,
      cluster,
      leaderId: leaderId || undefined,
      servers: servers.map(({ id, address }) => ({ id, address })),
      voters: servers.filter(({ voter }) => voter).map(({ id }) => id),
    };
  } finally {
    peer.close();
  }
}
