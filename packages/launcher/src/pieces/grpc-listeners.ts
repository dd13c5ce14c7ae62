import type { ListenAddress } from '@tribune/config';
import { joinHostPort, type Logger, type Security, type Startable } from '@tribune/platform';
import { COMMAND_BYTES_MAX, GrpcServer, PEER_MESSAGE_BYTES_MAX, type GrpcServerOptions } from '@tribune/protocol';

export interface PublicGrpc extends Startable {
  /** Of the first address. */
  readonly port: number;
}

export interface PublicGrpcListener {
  readonly address: ListenAddress;
  readonly security: Security;
}

export interface PublicGrpcOptions extends Pick<
  GrpcServerOptions,
  'keepalive' | 'interceptors' | 'connectionsPerClientMax' | 'otherConnections' | 'peers' | 'isStarting' | 'calls'
> {
  readonly logger: Logger;
  readonly valueBytesMax: number;
}

/** One gRPC listener per address, all serving what `add` puts on them; `ending` ends what would hold up their end. */
export function publicGrpcListeners(
  listeners: readonly PublicGrpcListener[],
  { logger, valueBytesMax, ...options }: PublicGrpcOptions,
  add: (server: GrpcServer, address: ListenAddress) => void,
  ending: () => void,
): PublicGrpc {
  const servers = listeners.map(({ address, security }) => {
    const server = new GrpcServer(
      {
        ...{ ...options, address: grpcTarget(address), security, acceptsEmptyAuthority: true },
        messageBytesMax: Math.max(PEER_MESSAGE_BYTES_MAX, valueBytesMax + COMMAND_BYTES_MAX),
      },
      logger,
    );
    add(server, address);
    return server;
  });
  return {
    get port() {
      return servers[0]?.port ?? 0;
    },
    async start() {
      for (const server of servers) await server.start();
    },
    async stop() {
      ending();
      await Promise.all(servers.map((server) => server.stop()));
    },
  };
}

/** Nobody on another machine reaches it. */
export function isOfThisMachine(address: ListenAddress): boolean {
  return 'path' in address || address.host === '::1' || address.host.startsWith('127.');
}

export function grpcTarget(address: ListenAddress): string {
  return 'path' in address ? `unix:${address.path}` : joinHostPort(address.host, address.port);
}
