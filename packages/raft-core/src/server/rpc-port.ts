import { unmappedAddress } from '@tribune/platform';
import {
  CANCELLATIONS_OF_AGENTS,
  COMMAND_MESSAGE_BYTES_MAX,
  FOR_SERVERS,
  GrpcServer,
  refused,
} from '@tribune/protocol';
import type { GrpcPeerTransport } from '../transport/grpc-peer-transport';
import type { LanMembers } from './lan-members';
import type { ServerMetrics } from './metrics';
import type { RaftServerCollaborators, RaftServerOptions } from './options';
import { OutdatedAgents } from './outdated-agents';

/** A server whose turns take 300 ms then still accepts a hundred agents per second. */
const ACCEPTS_PER_TURN = 32;
/** Several values of the default limit can be on their way, so that such a write takes one round trip. */
const WINDOW_BYTES = 4 << 20;

const RAFT = 'tribune.raft.v1.RaftTransport';

export interface RpcPortParts {
  readonly collaborators: RaftServerCollaborators;
  readonly metrics: ServerMetrics;
  readonly transport: GrpcPeerTransport;
  readonly members: LanMembers;
  readonly isStarting: () => boolean;
}

/** Returns the server RPC port with the Raft service, which only servers may call. A reload can change the options. */
export function rpcPort(
  options: () => RaftServerOptions,
  { collaborators, metrics, transport, members, isStarting }: RpcPortParts,
): GrpcServer {
  const outdated = new OutdatedAgents(() => members.all());
  const grpc = new GrpcServer(
    {
      address: options().rpcAddress,
      furtherHosts: options().furtherRpcHosts,
      security: collaborators.security,
      acceptsPlain: true,
      messageBytesMax: COMMAND_MESSAGE_BYTES_MAX,
      connectionsPerClientMax: (host) =>
        collaborators.isRelay?.(unmappedAddress(host)) ? 0 : (options().rpcConnectionsPerClientMax ?? 0),
      refusalOf: (host) => outdated.refusalAt(unmappedAddress(host)),
      accepted: metrics.connections,
      acceptsPerTurn: ACCEPTS_PER_TURN,
      cancellations: CANCELLATIONS_OF_AGENTS,
      windowBytes: WINDOW_BYTES,
      isStarting,
    },
    collaborators.logger.child('rpc'),
  );
  grpc.add(RAFT, transport.implementation(), { agents: refused(RAFT, FOR_SERVERS) });
  for (const member of members.all()) outdated.observe({ kind: 'known', member });
  members.follow((change) => outdated.observe(change) && grpc.closeRefused());
  return grpc;
}
