import type { AgentConfig, PieceName } from '@tribune/config';
import { streamName, type SocketName } from '@tribune/platform';

/** Names the sockets at which these pieces serve applications. Other agents use further ones. */
export function clientSockets(config: AgentConfig, pieces: readonly PieceName[]): readonly SocketName[] {
  const { http, https, grpc, grpcTls } = config;
  const api = pieces.includes('catalog-api') ? [...http, ...https, ...grpc, ...grpcTls] : [];
  const dns = pieces.includes('dns-gateway') ? config.dns : [];
  return [...[...api, ...dns].map(streamName), ...dns.map((address) => ({ ...address, protocol: 'udp' as const }))];
}
