import { createSocket } from 'node:dgram';
import { connect, isIPv6, type Socket } from 'node:net';
import type { HostPort } from '../config/agent-config';
import { UnixDatagram } from '../host/unix-datagram';

/** Takes lines and never waits: what its receiver is too slow for is dropped. */
export interface Sink {
  send(lines: readonly string[]): void;
  close(): void;
}

/** With the headers of IP and UDP, a packet fits into an Ethernet frame. */
const PACKET_BYTES_MAX = 1_400;

/** Joins lines to packets. A longer line is left out. */
export function packetsOf(lines: readonly string[]): readonly Buffer[] {
  const packets: Buffer[] = [];
  let packet = '';
  let size = 0;
  for (const line of lines) {
    const length = Buffer.byteLength(line);
    if (length > PACKET_BYTES_MAX) continue;
    if (size + length > PACKET_BYTES_MAX) {
      packets.push(Buffer.from(packet));
      [packet, size] = ['', 0];
    }
    packet += line;
    size += length;
  }
  return packet === '' ? packets : [...packets, Buffer.from(packet)];
}

/** Tells the outcome of each delivery; undefined: it was sent. */
export type Outcome = (error?: Error | null) => void;

export class UdpSink implements Sink {
  private readonly socket;
  /** Packets that wait for the address of a host name. */
  private waiting = 0;

  constructor(
    private readonly to: HostPort,
    private readonly outcome: Outcome,
  ) {
    this.socket = createSocket(isIPv6(to.host) ? 'udp6' : 'udp4').unref();
    this.socket.on('error', outcome);
  }

  send(lines: readonly string[]): void {
    if (this.waiting > 0) return;
    for (const packet of packetsOf(lines)) {
      this.waiting++;
      this.socket.send(packet, this.to.port, this.to.host, (error) => {
        this.waiting--;
        this.outcome(error);
      });
    }
  }

  close(): void {
    this.socket.close();
  }
}

/** The agent of Datadog can listen on a Unix socket. */
export class UnixSink implements Sink {
  private readonly socket;

  constructor(
    path: string,
    private readonly outcome: Outcome,
  ) {
    this.socket = new UnixDatagram(path);
  }

  send(lines: readonly string[]): void {
    try {
      for (const packet of packetsOf(lines)) this.socket.send(packet);
      this.outcome();
    } catch (error) {
      this.outcome(error as Error);
    }
  }

  close(): void {
    this.socket.close();
  }
}

/** Connects again at the next delivery after the connection was lost. */
export class TcpSink implements Sink {
  private socket: Socket | undefined;

  constructor(
    private readonly to: HostPort,
    private readonly outcome: Outcome,
  ) {}

  send(lines: readonly string[]): void {
    const socket = (this.socket ??= this.open());
    if (socket.writableLength === 0) socket.write(lines.join(''), this.outcome);
  }

  close(): void {
    this.socket?.destroy();
  }

  private open(): Socket {
    const socket = connect({ ...this.to }).unref();
    socket.on('error', this.outcome).on('close', () => (this.socket = undefined));
    return socket.resume();
  }
}
