import { createSocket, type RemoteInfo, type Socket, type SocketOptions } from 'node:dgram';
import { once } from 'node:events';
import { isIPv4 } from 'node:net';
import { forbidAddressReuse, inheritedSockets, type Startable } from '@tribune/platform';
import { SYSTEM } from '@tribune/platform/system';
import type { Answering } from './answering';
import { readTurn } from './turn-queue';

/** Holds bursts that arrive while the event loop is busy. The kernel may grant less. */
const RECEIVE_BUFFER_BYTES = 4 << 20;
/** Responses that wait for the kernel to take them; beyond this they are dropped, and clients ask again. */
const SEND_QUEUE_MAX = 10_000;

/** Only for sockets of one user, unlike `reuseAddr`: nobody else gets our queries. */
const SHARED = { reusePort: SYSTEM.sharesUdpPorts };

/** One address. */
export class UdpListener implements Startable {
  /** The socket was open before this process started. */
  isInherited = false;
  private socket: Socket | undefined;
  private receivedCount = 0;
  /** Queries that wait for the catalog or a recursor. */
  private readonly waiting = new Set<Promise<unknown>>();

  constructor(
    private readonly host: string,
    private readonly requestedPort: number,
    private readonly handler: Answering,
    /** Other sockets of ours may have the same port at addresses that this one includes. */
    private readonly sharesPort = false,
    /** Returns true for a query whose answer it sends from another socket. */
    private readonly divert?: (packet: Buffer, remote: RemoteInfo) => boolean,
  ) {}

  get port(): number {
    return this.socket?.address().port ?? 0;
  }

  async start(): Promise<void> {
    if (this.socket) return;
    const inherited = inheritedSockets.take({ protocol: 'udp', host: this.host, port: this.requestedPort });
    const type = isIPv4(inherited?.host ?? this.host) ? 'udp4' : 'udp6';
    // Addresses are literals always; Node's own look-up would cost a turn of the event loop per response.
    const options: SocketOptions = { type, lookup: (name, _options, done) => done(null, name, 0) };
    const socket = createSocket(this.sharesPort ? { ...options, ...SHARED } : options);
    const listening = once(socket, 'listening');
    socket.bind(inherited ? { fd: inherited.fd, exclusive: true } : { port: this.requestedPort, address: this.host });
    try {
      await listening;
    } catch (thrown) {
      socket.close();
      // In a cluster worker, `listenErrorText` could not tell this error from that of the TCP port.
      throw Object.assign(thrown as Error, { network: 'udp' });
    }
    if (inherited) forbidAddressReuse(inherited.fd);
    this.isInherited = inherited !== undefined;
    try {
      socket.setRecvBufferSize(RECEIVE_BUFFER_BYTES);
    } catch {
      // The default size is used.
    }
    socket.on('error', () => undefined);
    socket.on('message', (packet, remote) => this.receive(socket, packet, remote));
    this.socket = socket;
  }

  /** Resolves when no query waits and the kernel holds no further one. */
  async answerLast(): Promise<void> {
    for (let before = -1; this.socket && (before < this.receivedCount || this.waiting.size > 0);) {
      await Promise.all(this.waiting);
      before = this.receivedCount;
      await readTurn();
    }
  }

  async stop(): Promise<void> {
    const socket = this.socket;
    this.socket = undefined;
    if (socket) await new Promise<void>((resolve) => socket.close(resolve));
  }

  /** Sends the answer to a query that another socket has received. */
  reply(response: Buffer, remote: RemoteInfo): void {
    if (this.socket) this.send(this.socket, response, remote);
  }

  private receive(socket: Socket, packet: Buffer, remote: RemoteInfo): void {
    this.receivedCount++;
    if (this.divert?.(packet, remote)) return;
    const response = this.handler.handle(packet, 'udp', remote.address);
    if (!response) return;
    if (response instanceof Promise) this.sendLater(socket, response, remote);
    else this.send(socket, response, remote);
  }

  private sendLater(socket: Socket, response: Promise<Buffer | undefined>, remote: RemoteInfo): void {
    const sent = response.then((later) => {
      this.waiting.delete(sent);
      if (later) this.send(socket, later, remote);
    });
    this.waiting.add(sent);
  }

  private send(socket: Socket, response: Buffer, remote: RemoteInfo): void {
    if (socket !== this.socket || remote.port === 0 || socket.getSendQueueCount() > SEND_QUEUE_MAX) return;
    socket.send(response, remote.port, remote.address, ignoreResult);
  }
}

/** Send errors are ignored: clients repeat their query. */
const ignoreResult = (): void => undefined;
