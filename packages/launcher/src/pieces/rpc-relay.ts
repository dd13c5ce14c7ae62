import { lookup } from 'node:dns/promises';
import { connect, type Server, type Socket } from 'node:net';
import { networkInterfaces } from 'node:os';
import { advertisedRpcHost, type AgentConfig } from '@tribune/config';
import {
  ClientConnections,
  joinHostPort,
  listenDualStack,
  listenErrorText,
  splice,
  type Logger,
  type Startable,
} from '@tribune/platform';
import { listenAt } from '@tribune/protocol';

/** The system begins to probe a connection that has been idle for this long, so that those of dead machines end. */
const KEEPALIVE_MS = 30_000;

/**
 * Passes the port of server RPC on from the node's address, where `gossip` runs, to `raft-core`. Consul's agents, other datacenters
 * and agents that have yet to join know no other address. TLS ends at `raft-core`.
 */
export class RpcRelay implements Startable {
  private readonly sockets = new Set<Socket>();
  private listeners: readonly Server[] = [];

  /** @param config what is in force */
  constructor(
    private readonly config: () => AgentConfig,
    private readonly logger: Logger,
  ) {}

  async start(): Promise<void> {
    const { host, port } = this.config().serverRpc;
    if (await this.sharesAddress()) return;
    const clients = new ClientConnections(() => this.config().keys.limits.rpc_max_conns_per_client);
    const accept = (socket: Socket): void => (clients.admit(socket) ? this.relay(socket) : void socket.destroy());
    try {
      ({ listeners: this.listeners } = await listenDualStack(host, (at) =>
        listenAt(joinHostPort(at, port), 1, accept),
      ));
      for (const one of this.listeners) one.on('error', (error) => this.logger.error('the relay failed', { error }));
    } catch (error) {
      // Another program may already forward this port.
      this.logger.warn('server RPC is not relayed to raft-core', { reason: listenErrorText(error) });
    }
  }

  async stop(): Promise<void> {
    for (const listener of this.listeners) listener.close();
    for (const socket of this.sockets) socket.destroy();
  }

  /** Whether `raft-core` itself listens at the node's address. */
  private async sharesAddress(): Promise<boolean> {
    const config = this.config();
    const { host } = config.serverRpc;
    const local = ['0.0.0.0', '::'].includes(host) ? Object.values(networkInterfaces()).flat() : [];
    const own = [config.advertiseHost, host, ...local.map((one) => one?.address)];
    const found = await lookup(advertisedRpcHost(config), { all: true }).catch(() => []);
    return found.some(({ address }) => own.includes(address));
  }

  private relay(socket: Socket): void {
    const config = this.config();
    const target = connect({ host: advertisedRpcHost(config), port: config.serverRpc.port, noDelay: true });
    for (const one of [socket, target]) {
      // Consul's agents half-close the connection of a snapshot, and then read the response.
      one.allowHalfOpen = true;
      one.setKeepAlive(true, KEEPALIVE_MS);
      this.sockets.add(one.once('close', () => this.sockets.delete(one)));
    }
    splice(socket, target);
  }
}
