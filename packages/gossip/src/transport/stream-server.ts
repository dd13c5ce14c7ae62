import { once } from 'node:events';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { listenDualStack, unmappedAddress } from '@tribune/platform';
import type { Endpoint } from '../core/messages';
import { stallAwareTimeout } from './stall-aware-timeout';
import { StreamInbox } from './stream-inbox';

export interface StreamServerOptions {
  readonly address: string;
  readonly label: string;
  /** Whether a label is that of another pool on the same port. @default none is */
  readonly isGuest?: (label: string) => boolean;
  /** ms from connecting to the end of the answer. */
  readonly timeoutMs: number;
  /** Connections served at the same time; others are closed. */
  readonly connectionsMax: number;
}

export interface StreamHandlers {
  /** Handles a complete message; resolves with the answer. */
  received(body: Buffer, from: Endpoint, label: string): Promise<Buffer | undefined>;
  /** Converts an error to an answer. */
  failed(error: unknown, from: Endpoint, label: string): Buffer | undefined;
  refused(): void;
}

/** Accepts one message per connection and answers it. */
export class StreamServer {
  private readonly server: Server;
  private readonly sockets = new Set<Socket>();

  constructor(
    private readonly options: StreamServerOptions,
    private readonly handlers: StreamHandlers,
  ) {
    this.server = createServer((socket) => this.accept(socket));
  }

  /** Returns the bound port. */
  async open(port: number): Promise<number> {
    await listenDualStack(this.options.address, (host) => once(this.server.listen({ port, host }), 'listening'));
    return (this.server.address() as AddressInfo).port;
  }

  async close(): Promise<void> {
    if (!this.server.listening) return;
    for (const socket of this.sockets) socket.destroy();
    await new Promise((resolve) => this.server.close(resolve));
  }

  accept(socket: Socket): void {
    if (this.sockets.size >= this.options.connectionsMax) {
      this.handlers.refused();
      return void socket.destroy();
    }
    this.sockets.add(socket);
    const deadline = stallAwareTimeout(this.options.timeoutMs, () => socket.destroy());
    socket.on('close', () => {
      deadline.cancel();
      this.sockets.delete(socket);
    });
    socket.on('error', () => socket.destroy());
    this.read(socket);
  }

  private read(socket: Socket): void {
    const from = { host: unmappedAddress(socket.remoteAddress ?? ''), port: socket.remotePort ?? 0 };
    const inbox = new StreamInbox(this.options.label, this.options.isGuest);
    const fail = (error: unknown): void => void socket.end(this.handlers.failed(error, from, inbox.label) ?? '');
    const onData = (chunk: Buffer): void => {
      try {
        const body = inbox.push(chunk);
        if (!body) return;
        socket.off('data', onData);
        this.handlers.received(body, from, inbox.label).then((answer) => socket.end(answer ?? ''), fail);
      } catch (error) {
        socket.off('data', onData);
        fail(error);
      }
    };
    socket.on('data', onData);
  }
}
