import { once } from 'node:events';
import type { Server, Socket } from 'node:net';
import { joinHostPort, listenDualStack, listenErrorText, messageOf, type Logger } from '@tribune/platform';
import type { HostPort } from '../network/address';
import type { AgentApi } from './agent-api';
import type { Identity } from './identity';
import { join } from './joined';

/** A port of the proxy. */
export interface ProxyPort {
  open(): Promise<void>;
  /** For new connections; the others go on. */
  renew(identity: Identity): void;
  /** Also ends its connections. */
  close(): void;
}

export interface ListenerPorts {
  readonly api: AgentApi;
  readonly logger: Logger;
}

export interface ListenerOptions {
  /** For the log. */
  readonly name: string;
  readonly listen: HostPort;
  readonly server: Server;
  /** When the server has a connection that can be used. */
  readonly event: 'connection' | 'secureConnection';
  /** Makes the connection that belongs to a new one, or throws the reason why there is none. It has a time limit of its own. */
  dial(socket: Socket, signal: AbortSignal): Promise<Socket>;
  readonly logger: Logger;
}

/** For each connection to the server there is another one, to the application or to an instance. */
export class Listener {
  private readonly sockets = new Set<Socket>();
  private readonly closed = new AbortController();

  constructor(private readonly options: ListenerOptions) {
    const { server, event } = options;
    server.on('connection', (socket: Socket) => this.keep(socket));
    server.on(event, (socket: Socket) => void this.carry(socket));
  }

  /** Logs why it cannot listen: the other ports of the proxy go on. */
  async open(): Promise<void> {
    const { server, listen, logger, name } = this.options;
    const { host, port } = listen;
    logger.info('starting listener', { listener: name, bind_addr: joinHostPort(host, port) });
    try {
      await listenDualStack(host, (bound) => once(server.listen({ host: bound || undefined, port }), 'listening'));
    } catch (error) {
      return logger.error('listener stopped with error', { listener: name, error: listenErrorText(error) });
    }
    // It had to look up the name of the host.
    if (this.closed.signal.aborted) server.close();
    server.on('error', (error) => logger.error('cannot accept a connection', { listener: name, error }));
  }

  close(): void {
    const { server, logger, name } = this.options;
    this.closed.abort();
    for (const socket of this.sockets) socket.destroy();
    if (!server.listening) return;
    server.close();
    logger.info('listener stopped', { listener: name });
  }

  private async carry(socket: Socket): Promise<void> {
    const { logger, dial } = this.options;
    socket.on('error', (error) => logger.debug('connection failed', { error }));
    try {
      const other = await dial(socket, this.closed.signal);
      this.keep(other);
      other.on('error', (error) => logger.error('connection failed', { error }));
      join(socket, other);
    } catch (error) {
      socket.destroy();
      if (!this.closed.signal.aborted) logger.error('failed to dial', { error: messageOf(error) });
    }
  }

  private keep(socket: Socket): void {
    this.sockets.add(socket);
    socket.once('close', () => this.sockets.delete(socket));
  }
}
