import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import type { Writable } from 'node:stream';
import { createServer as createTlsServer } from 'node:tls';
import { Worker } from 'node:worker_threads';
import { freePort } from '../free-port';

export type Status = 'passing' | 'warning' | 'critical';

/** What a check must report, and what Consul reports instead. */
export interface Verdict {
  readonly status: Status;
  /** The output contains it. */
  readonly output?: string;
  /** The result comes only with the timeout. */
  readonly waits?: boolean;
  /** The target sees no error on its connections. */
  readonly isOrderly?: boolean;
  /** `none`: the check never gets a result. */
  readonly consul?: { readonly status: Status | 'none'; readonly reason: string };
}

export interface TargetCase extends Verdict {
  readonly kind: string;
  readonly name: string;
  /** The check passes first. Then the target closes its listeners, and keeps its connections. */
  readonly closesListener?: boolean;
  /** Returns the fields of the check, as the HTTP API takes them. */
  readonly open: (target: Target) => Promise<object>;
}

/** @param reset ends the connection with RST */
export type Serve = (socket: Socket, reset: () => void) => void;

/** The listeners of one case. A connection stays open until its `Serve` ends it, as that of a frozen program does. */
export class Target {
  readonly errors: string[] = [];
  private readonly listeners: { close(): void }[] = [];
  private readonly sockets = new Set<Socket>();
  private worker: Worker | undefined;

  constructor(private readonly certificate: { readonly key: string; readonly cert: string }) {}

  get connections(): number {
    return this.sockets.size;
  }

  has(socket: Socket): boolean {
    return this.sockets.has(socket);
  }

  /** Returns `host:port`. */
  async listen(serve: Serve): Promise<string> {
    const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) =>
      serve(this.watch(socket), () => socket.resetAndDestroy()),
    );
    await once(this.add(server).listen(0, '127.0.0.1'), 'listening');
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  add<Listener extends { close(): void }>(listener: Listener): Listener {
    this.listeners.push(listener);
    return listener;
  }

  async closedPort(): Promise<string> {
    return `127.0.0.1:${await freePort()}`;
  }

  /** Returns an address whose backlog is full, so that Linux drops further attempts to connect. */
  async fullPort(): Promise<string> {
    this.worker = new Worker(NEVER_ACCEPTS, { eval: true });
    const [port] = (await once(this.worker, 'message')) as [number];
    for (let held = 0; held < 2; held++) await once(this.watch(connect(port, '127.0.0.1')), 'connect');
    return `127.0.0.1:${port}`;
  }

  /** Serves after a TLS handshake. */
  secured(serve: Serve, protocol?: string): Serve {
    const options = { ...this.certificate, allowHalfOpen: true, ALPNProtocols: protocol ? [protocol] : [] };
    return (plain, reset) =>
      createTlsServer(options, (socket) => serve(this.watch(socket), reset))
        .on('tlsClientError', ({ message }) => this.errors.push(message))
        .emit('connection', plain);
  }

  closeListeners(): void {
    for (const listener of this.listeners.splice(0)) listener.close();
  }

  async close(): Promise<void> {
    this.closeListeners();
    for (const socket of this.sockets) socket.destroy();
    await this.worker?.terminate();
  }

  private watch(socket: Socket): Socket {
    this.sockets.add(socket);
    return socket
      .on('error', ({ message }) => this.errors.push(message))
      .on('close', () => this.sockets.delete(socket));
  }
}

const NEVER_ACCEPTS = `
  const server = require('node:net').createServer().listen({ port: 0, host: '127.0.0.1', backlog: 1 }, () => {
    require('node:worker_threads').parentPort.postMessage(server.address().port);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  });`;

/** Repeats the piece for as long as the other side reads. */
export function flood(sink: Pick<Writable, 'write'>, piece: string | Buffer): void {
  const chunk = Buffer.alloc(Buffer.byteLength(piece) * Math.ceil(65_536 / piece.length), piece);
  const more = (): void => void sink.write(chunk, (failure) => failure || setImmediate(more));
  more();
}
