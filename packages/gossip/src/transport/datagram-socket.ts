import { createSocket, type Socket, type SocketOptions } from 'node:dgram';
import { lookup } from 'node:dns';
import { once } from 'node:events';
import { isIP, isIPv4 } from 'node:net';
import type { Endpoint } from '../core/messages';

/** memberlist's default: enough for the bursts of a few thousand members between two turns of the event loop. */
const RECEIVE_BUFFER_BYTES = 2 * 1024 * 1024;

/** Node's own lookup takes a further step of the event loop for each packet, also for an address. */
const numericFirst: SocketOptions['lookup'] = (host, family, done) =>
  isIP(host) ? done(null, host, isIP(host)) : lookup(host, family, done);

/** UDP on one address; a socket on `::` serves IPv4 as well. */
export class DatagramSocket {
  private readonly socket: Socket;
  private readonly isIPv4: boolean;
  private isOpen = false;

  constructor(
    private readonly address: string,
    received: (packet: Buffer, from: Endpoint) => void,
    private readonly failed: (error: Error) => void,
  ) {
    this.isIPv4 = isIPv4(address);
    this.socket = createSocket({ type: this.isIPv4 ? 'udp4' : 'udp6', lookup: numericFirst });
    this.socket.on('message', (packet, from) => received(packet, { host: plainHost(from.address), port: from.port }));
  }

  async open(port: number): Promise<void> {
    const listening = once(this.socket, 'listening');
    this.socket.bind({ address: this.address, port, exclusive: true });
    await listening;
    this.isOpen = true;
    this.socket.on('error', this.failed);
    this.enlargeBuffer();
  }

  send(packet: Buffer, { host, port }: Endpoint): void {
    if (!this.isOpen || port === 0) return;
    // Unreachable and refused destinations are handled by failure detection; here they are only counted.
    this.socket.send(packet, port, this.reachable(host), (error) => {
      if (error) this.failed(error);
    });
  }

  close(): Promise<void> {
    this.isOpen = false;
    return new Promise((resolve) => this.socket.close(() => resolve()));
  }

  private reachable(host: string): string {
    return !this.isIPv4 && isIPv4(host) ? `::ffff:${host}` : host;
  }

  private enlargeBuffer(): void {
    try {
      this.socket.setRecvBufferSize(RECEIVE_BUFFER_BYTES);
    } catch {
      // The system's own limit is lower and stays in force.
    }
  }
}

/** Converts `::ffff:10.0.0.1` and `fe80::1%eth0` to the form in messages. */
export const plainHost = (host: string): string => host.replace(/^::ffff:(?=\d+\.)/i, '').replace(/%.*$/, '');
